/**
 * The Serf engine. Applications use only the package {@code io.kserf.serf}. The other packages are
 * internal to Kserf.
 */
@SuppressWarnings("module") // The modules named below are compiled after this module.
module io.kserf.serf {
  requires transitive io.kserf.swim;
  requires re2j;

  exports io.kserf.serf;
  exports io.kserf.serf.event to
      io.kserf.spectator;
  exports io.kserf.serf.instance to
      io.kserf.node;
  exports io.kserf.serf.keys to
      io.kserf.node,
      io.kserf.spectator;
  exports io.kserf.serf.membership to
      io.kserf.node,
      io.kserf.spectator;
  exports io.kserf.serf.query to
      io.kserf.node;
  exports io.kserf.serf.runtime to
      io.kserf.node;
  exports io.kserf.serf.snapshot to
      io.kserf.node;
  exports io.kserf.serf.wire to
      io.kserf.spectator;
}
