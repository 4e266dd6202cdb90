package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The nodes of a Kubernetes cluster and their Leases, as its API server has them. */
interface NodeReader {
  /** A node as the watch last saw it, which may be a moment ago. */
  Optional<Node> watched(String name);

  /** A node as it is now. */
  Optional<Node> read(String name);

  /** The Leases that the kubelets of these nodes renew, as they are now; one request for each. */
  Collection<Lease> leases(List<String> nodes);

  /** The Leases of all nodes, in one request. */
  Collection<Lease> leases();
}
