/**
 * A member of a Serf cluster that an application can embed. {@code import module io.kserf.node;}
 * imports the whole API, including the types that it shares with the engine.
 */
@SuppressWarnings("module") // The spectator is compiled after this module.
module io.kserf.node {
  requires transitive io.kserf.serf;
  requires transitive io.kserf.swim;
  requires com.fasterxml.jackson.core;
  requires io.netty.buffer;
  requires io.netty.common;
  // Not transitive: importing this module would also import Netty's types, such as Future.
  requires io.netty.transport;

  exports io.kserf.node;
  exports io.kserf.node.address to
      io.kserf.spectator;
  exports io.kserf.node.publishing to
      io.kserf.spectator;
}
