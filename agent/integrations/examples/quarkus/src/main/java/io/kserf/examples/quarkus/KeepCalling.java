package io.kserf.examples.quarkus;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Calls the service every second and prints the responses. */
@QuarkusMain
public class KeepCalling implements QuarkusApplication {
  private final WebService web;

  KeepCalling(@RestClient WebService web) {
    this.web = web;
  }

  @Override
  public int run(String... args) throws InterruptedException {
    while (!Thread.interrupted()) {
      System.out.println(web.get());
      Thread.sleep(1000);
    }
    return 0;
  }
}
