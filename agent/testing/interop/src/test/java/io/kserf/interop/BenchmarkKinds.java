package io.kserf.interop;

import java.util.List;
import java.util.stream.IntStream;

/** Which kinds of agents a measured cluster consists of. */
enum BenchmarkKinds {
  SERF,
  KSERF,
  /** Both kinds alternate, starting with HashiCorp's. */
  BOTH;

  List<Binary> binaries(int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> this == SERF || this == BOTH && i % 2 == 0 ? Binary.SERF : Binary.KSERF)
        .toList();
  }
}
