package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the property {@code release}, and logs each refresh by Spring Cloud. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Application {
  private final Environment environment;

  Application(Environment environment) {
    this.environment = environment;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }

  @GetMapping("/")
  String release() {
    return "release: " + environment.getProperty("release");
  }

  @EventListener(RefreshScopeRefreshedEvent.class)
  void onRefresh() {
    System.out.println("The configuration was refreshed.");
  }
}
