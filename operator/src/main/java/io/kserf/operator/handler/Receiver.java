package io.kserf.operator.handler;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Durations;
import io.kserf.rpc.protocol.HandlerSync;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/**
 * One pod of one SerfHandler.
 *
 * @param id the ID of the pod's endpoint at the agent
 */
record Receiver(String id, Handler handler, SelectedPod pod) {

  /**
   * The settings of a SerfHandler.
   *
   * @param signingKey in base64; empty if requests are not signed
   */
  record Handler(
      ResourceID id, String uid, String createdAt, SerfHandlerSpec spec, String signingKey) {
    static Handler of(SerfHandler handler, String signingKey) {
      var metadata = handler.getMetadata();
      return new Handler(
          ResourceID.fromResource(handler),
          metadata.getUid(),
          metadata.getCreationTimestamp(),
          handler.getSpec(),
          signingKey);
    }

    /** A message that is not gossiped reaches only the handlers of its own namespace. */
    boolean wants(HandlerSync.Message message) {
      var type = message.isQuery() ? EventFilter.Type.QUERY : EventFilter.Type.USER;
      return (message.namespace().isEmpty()
              || id.getNamespace().equals(Optional.of(message.namespace())))
          && spec.events().stream().anyMatch(filter -> filter.matches(type, message.name()));
    }

    /** Only a SerfHandler with events is registered, and it has a request. */
    SerfHandlerSpec.Http http() {
      return Objects.requireNonNull(spec.http());
    }

    boolean existedAt(Instant time) {
      return !Instant.parse(createdAt).isAfter(time);
    }

    @Override
    public String toString() {
      return "Handler[%s, key hidden]".formatted(id);
    }
  }

  static Receiver of(Handler handler, SelectedPod pod) {
    return new Receiver(Digest.of(handler.uid(), pod.uid()), handler, pod);
  }

  /** Empty if the pod has no port with the name that the handler uses. */
  Optional<Integer> port() {
    return pod.port();
  }

  Delivery.Target target() {
    return new Delivery.Target(pod.node(), id, pod.path(), handler.id().getName());
  }

  boolean hasAddress() {
    return !pod.ip().isEmpty() && port().isPresent();
  }

  /** Requires {@link #hasAddress}. */
  HandlerSync.Endpoint endpoint(long confirmedEpoch) {
    var http = handler.http();
    var url =
        "http://" + NetUtil.toSocketAddressString(pod.ip(), port().orElseThrow()) + http.path();
    return new HandlerSync.Endpoint(
        id,
        pod.path(),
        url,
        handler.spec().events().stream().map(EventFilter::toSerfSyntax).toList(),
        Durations.parse(http.timeout()),
        pod.isReady(),
        Base64.getDecoder().decode(handler.signingKey()),
        confirmedEpoch);
  }

  /** Hashing the whole spec for each of thousands of pods would be slow. */
  @Override
  public int hashCode() {
    return id.hashCode();
  }
}
