/** Finds the services that the members of a Serf cluster offer. */
module io.kserf.discovery {
  requires transitive io.kserf.node;
  requires transitive io.kserf.spectator;

  exports io.kserf.discovery;
}
