package io.kserf.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.connections.netfilter.Connection;
import io.kserf.connections.netfilter.DataPath;
import io.kserf.connections.sync.WatchedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A table of connections in memory, which records what is done to them. */
final class FakeDataPath implements DataPath {
  final List<Connection> open = new ArrayList<>();
  final List<Integer> reset = new ArrayList<>();
  final List<Integer> rebalanced = new ArrayList<>();
  List<WatchedNode> avoided = List.of();
  List<WatchedNode> rejected = List.of();
  boolean hadRules;
  Runnable onListing = () -> {};

  @Override
  public void setRules(List<WatchedNode> newAvoided, List<WatchedNode> newRejected) {
    avoided = newAvoided;
    rejected = newRejected;
    hadRules = true;
  }

  @Override
  public List<Connection> connections(Predicate<Connection> filter) {
    onListing.run();
    return open.stream().filter(filter).toList();
  }

  @Override
  public List<Connection> unansweredConnections(Predicate<Connection> filter) {
    return connections(filter.and(Connection::isConnecting).and(Connection::isTranslated));
  }

  @Override
  public void rebalance(Connection connection) {
    rebalanced.add(connection.id());
    open.remove(connection);
  }

  @Override
  public void provoke(Connection connection) {
    assertThat(rejected).anyMatch(connection::leadsTo);
    reset.add(connection.id());
    open.remove(connection);
    open.add(
        new Connection(
            connection.id(),
            connection.server(),
            connection.client(),
            connection.isTranslated(),
            Connection.State.CLOSED,
            new byte[0]));
  }
}
