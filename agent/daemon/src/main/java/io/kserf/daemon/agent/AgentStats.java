package io.kserf.daemon.agent;

import io.kserf.daemon.handler.EventHandler;
import io.kserf.swim.TransportFailure;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The output of {@code kserf info}, by section and key. */
public final class AgentStats {
  private AgentStats() {}

  public static Map<String, Map<String, String>> of(Agent agent) {
    var self = agent.serf().localMember();
    var sections = new LinkedHashMap<String, Map<String, String>>();
    sections.put("agent", Map.of("name", self.name()));
    sections.put("runtime", runtime());
    sections.put("serf", agent.serf().stats());
    sections.put("tags", self.tags());
    sections.put("event_handlers", handlers(agent));
    Map<String, String> failures = agent.handlers().failures();
    failures.forEach((action, reason) -> section(sections, "handler_failures").put(action, reason));

    if (agent.podHandlers().size() > 0) {
      section(sections, "handlers").put("pods", String.valueOf(agent.podHandlers().size()));
    }
    if (agent.podHandlers().hasProblems()) {
      section(sections, "handlers").put("pod_problems", "true");
    }
    for (TransportFailure failure : agent.serf().transportFailures()) {
      String transport = failure.transport().name().toLowerCase(Locale.ROOT);
      section(sections, transport + "_failures")
          .put(failure.member(), String.valueOf(failure.times()));
      section(sections, transport + "_failure_age_seconds")
          .put(failure.member(), String.valueOf(failure.age().toSeconds()));
    }
    return sections;
  }

  private static Map<String, String> section(
      Map<String, Map<String, String>> sections, String name) {
    return sections.computeIfAbsent(name, _ -> new TreeMap<>());
  }

  private static Map<String, String> runtime() {
    String cpus = String.valueOf(Runtime.getRuntime().availableProcessors());
    var runtime = new LinkedHashMap<String, String>();
    runtime.put("os", System.getProperty("os.name").toLowerCase(Locale.ROOT));
    runtime.put("arch", System.getProperty("os.arch"));
    runtime.put("version", "java" + Runtime.version());
    runtime.put("max_procs", cpus);
    // Platform threads are the closest equivalent to goroutines that Java can count.
    runtime.put("goroutines", String.valueOf(ManagementFactory.getThreadMXBean().getThreadCount()));
    runtime.put("cpu_count", cpus);
    return runtime;
  }

  private static Map<String, String> handlers(Agent agent) {
    var handlers = new LinkedHashMap<String, String>();
    for (EventHandler handler : agent.handlers().all()) {
      String event = handler.filter().event() + ":" + handler.filter().name();
      handlers.put(event, handler.action().toString());
    }
    return handlers;
  }
}
