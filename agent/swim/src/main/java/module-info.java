/**
 * SWIM membership on memberlist's wire format. Applications use only the package {@code
 * io.kserf.swim}. The other packages are internal to Kserf.
 */
@SuppressWarnings("module") // The modules named below are compiled after this module.
module io.kserf.swim {
  requires transitive org.jspecify;

  exports io.kserf.swim;
  exports io.kserf.swim.gossip to
      io.kserf.serf;
  exports io.kserf.swim.instance to
      io.kserf.serf;
  exports io.kserf.swim.membership to
      io.kserf.node,
      io.kserf.serf,
      io.kserf.spectator;
  exports io.kserf.swim.msgpack to
      io.kserf.rpc,
      io.kserf.serf;
  exports io.kserf.swim.runtime to
      io.kserf.node,
      io.kserf.serf;
  exports io.kserf.swim.table to
      io.kserf.node,
      io.kserf.serf,
      io.kserf.spectator;
  exports io.kserf.swim.wire to
      io.kserf.node,
      io.kserf.serf,
      io.kserf.spectator;
}
