package io.kserf.healing.actions.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Fence.PlugSource;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Derives the parameter {@code plug}, which selects the machine if all nodes share the Secret of a
 * fence agent. A kubelet can choose its providerID, so the value must be a single identifier that
 * no other Node claims. The fence agent's Job then checks that the device lists this machine under
 * the Node's name. Pure.
 */
public final class Plugs {
  /** Fence agents split a plug at commas, and put it into URLs, patterns and shell commands. */
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

  private final Map<String, Node> nodesByUid = new HashMap<>();
  private final Map<String, List<String>> nodeNamesByClaim = new HashMap<>();

  /** The plug of a Node, or why it has none. */
  public sealed interface Result {}

  /** A value that is safe to pass to a fence agent. */
  public record Plug(String value) implements Result {}

  /** The reason never contains a value that has failed the validation. */
  public record Refused(String reason) implements Result {}

  /**
   * @param nodes all Nodes, including those that no policy selects
   */
  public Plugs(Collection<Node> nodes) {
    for (var node : nodes) {
      nodesByUid.put(node.getMetadata().getUid(), node);
      var name = ResourceNames.nameOf(node);
      var hostName = name.split("\\.", 2)[0];
      for (var claim : List.of(name, hostName, providerId(node), instanceId(node))) {
        if (!claim.isEmpty()) {
          nodeNamesByClaim.computeIfAbsent(normalize(claim), _ -> new ArrayList<>()).add(name);
        }
      }
    }
  }

  /** Returns the plug of the Node with this UID. */
  public Result of(String uid, PlugSource source) {
    if (!(nodesByUid.get(uid) instanceof Node node)) {
      return new Refused("the Node was deleted");
    }
    var name = ResourceNames.nameOf(node);
    var plug = source == PlugSource.NODE_NAME ? name : instanceId(node);
    if (!IDENTIFIER.matcher(plug).matches()) {
      return new Refused("the Node has no providerID that ends with a machine's identifier");
    }
    for (var claim : List.of(plug, providerId(node))) {
      for (var other : nodeNamesByClaim.getOrDefault(normalize(claim), List.of())) {
        if (!other.equals(name)) {
          return new Refused(
              "Node %s also claims the machine %s: delete the Node that is wrong"
                  .formatted(other, plug));
        }
      }
    }
    return new Plug(plug);
  }

  private static String providerId(Node node) {
    return Objects.requireNonNullElse(node.getSpec().getProviderID(), "");
  }

  private static String instanceId(Node node) {
    var id = providerId(node);
    return id.substring(id.lastIndexOf('/') + 1);
  }

  private static String normalize(String claim) {
    return claim.toLowerCase(Locale.ROOT);
  }
}
