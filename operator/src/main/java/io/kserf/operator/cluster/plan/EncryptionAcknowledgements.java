package io.kserf.operator.cluster.plan;

import io.kserf.operator.agents.AgentCommand;
import io.kserf.operator.agents.AgentCommandExecutor;
import io.kserf.operator.cluster.encryption.KeyringContent;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.cluster.workload.AgentPod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which agents have applied the encryption stage in the keyring Secret during a migration.
 *
 * @param confirmed when each agent last confirmed the stage
 * @param refusals one line for each agent that could not apply the stage
 */
public record EncryptionAcknowledgements(
    SortedMap<String, Instant> confirmed, List<String> refusals) {
  public static EncryptionAcknowledgements of(
      KeyringState keys, Collection<AgentPod> pods, AgentCommandExecutor executor) {
    var confirmed = new TreeMap<String, Instant>();
    var refusals = new ArrayList<String>();
    var changing = keys.stored().filter(stored -> !stored.content().stage().settled());
    for (var command : changing.map(stored -> commands(stored.content(), pods)).orElse(List.of())) {
      executor.succeededAt(command).ifPresent(at -> confirmed.put(command.agent(), at));
      executor
          .failure(command)
          .ifPresent(e -> refusals.add(command.agent() + " reports: " + e.getMessage()));
    }
    return new EncryptionAcknowledgements(confirmed, List.copyOf(refusals));
  }

  /** The commands that make every agent with an address apply the Secret. */
  static List<AgentCommand> commands(KeyringContent content, Collection<AgentPod> pods) {
    return pods.stream()
        .flatMap(pod -> pod.endpoint().stream())
        .<AgentCommand>map(
            agent ->
                new AgentCommand.Encrypt(
                    agent.name(),
                    agent.podUid(),
                    content.agentKeys(),
                    content.stage().acceptsClear(),
                    content.stage().sendsClear()))
        .toList();
  }
}
