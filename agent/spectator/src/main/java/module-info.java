/** Reads and compares Serf clusters without joining them. */
module io.kserf.spectator {
  requires transitive io.kserf.node;

  exports io.kserf.spectator;
}
