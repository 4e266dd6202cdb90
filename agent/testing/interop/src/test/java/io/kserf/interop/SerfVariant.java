package io.kserf.interop;

/** HashiCorp's agent in each version, in a plain and in an encrypted cluster. */
enum SerfVariant {
  PLAIN(Binary.SERF, ""),
  ENCRYPTED(Binary.SERF, MixedCluster.KEY),
  PLAIN_WITH_OLD_SERF(Binary.SERF_0_9, ""),
  ENCRYPTED_WITH_OLD_SERF(Binary.SERF_0_9, MixedCluster.KEY);

  private final Binary binary;
  private final String key;

  SerfVariant(Binary binary, String key) {
    this.binary = binary;
    this.key = key;
  }

  Binary binary() {
    return binary;
  }

  /** Base64, or empty for a plain cluster. */
  String key() {
    return key;
  }
}
