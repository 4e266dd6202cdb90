package io.kserf.operator.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListingTest {
  @Test
  void textsUpToTheLimitAreAllListed() {
    assertThat(Listing.ofFirst(2, List.of("a", "b"), "; ")).isEqualTo("a; b");
  }

  @Test
  void furtherTextsAreCounted() {
    assertThat(Listing.ofFirst(2, List.of("a", "b", "c"), ", ")).isEqualTo("a, b and 1 more");
  }
}
