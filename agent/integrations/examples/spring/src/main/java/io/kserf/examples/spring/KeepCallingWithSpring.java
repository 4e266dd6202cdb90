package io.kserf.examples.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/** Calls the service {@code web} every second and prints the responses. */
@SpringBootApplication(proxyBeanMethods = false)
public class KeepCallingWithSpring {

  /** The configurer applies {@code spring.http.clients}. Without it, calls have no timeout. */
  @Bean
  @LoadBalanced
  RestClient.Builder restClient(RestClientBuilderConfigurer configurer) {
    return configurer.configure(RestClient.builder());
  }

  @Bean
  WebServiceClient webService(RestClient.Builder restClient) {
    return new WebServiceClient(restClient);
  }

  public static void main(String[] args) throws InterruptedException {
    try (var application = SpringApplication.run(KeepCallingWithSpring.class, args)) {
      var web = application.getBean(WebServiceClient.class);
      while (!Thread.interrupted()) {
        System.out.println(web.get());
        Thread.sleep(1000);
      }
    }
  }
}
