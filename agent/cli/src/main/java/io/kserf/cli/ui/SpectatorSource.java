package io.kserf.cli.ui;

import io.kserf.cli.members.SpectateFlags;
import io.kserf.cli.members.SpectatorClient;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Log;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a cluster without joining it. A spectator knows neither coordinates nor past events. */
record SpectatorSource(SpectateFlags flags, SpectatorClient client) implements ClusterSource {
  static SpectatorSource start(SpectateFlags flags) {
    return new SpectatorSource(flags, SpectatorClient.start(flags, Log.silent()));
  }

  @Override
  public String name() {
    return "";
  }

  @Override
  public List<RpcMember> members() {
    return client.currentMembers();
  }

  @Override
  public List<Optional<RpcCoordinate>> coordinates(List<String> names) {
    return Collections.nCopies(names.size(), Optional.empty());
  }

  @Override
  public List<Map<String, Object>> onEvent(Consumer<RpcEvent> handler) {
    client.stream(handler);
    return List.of();
  }

  @Override
  public RpcComparison compareViews() {
    return SpectatorClient.compare(flags);
  }

  @Override
  public void close() {
    client.close();
  }
}
