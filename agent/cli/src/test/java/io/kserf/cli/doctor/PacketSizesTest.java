package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class PacketSizesTest {
  @Test
  void oneLargePacketThatArrivesIsAllThatIsSent() {
    List<Integer> sent = new ArrayList<>();

    var sizes = PacketSizes.search(30, 1_400, bytes -> sent.add(bytes));

    assertThat(sizes).isEqualTo(new PacketSizes(1_400, 0));
    assertThat(sizes.allArrived()).isTrue();
    assertThat(sent).containsExactly(1_400);
  }

  @Property
  void theLimitIsFoundWithinAFewBytesAndAFewPackets(
      @ForAll @IntRange(min = 30, max = 1_399) int mtu) {
    List<Integer> sent = new ArrayList<>();

    var sizes =
        PacketSizes.search(
            30,
            1_400,
            bytes -> {
              sent.add(bytes);
              return bytes <= mtu;
            });

    assertThat(sizes.arrived()).isLessThanOrEqualTo(mtu);
    assertThat(sizes.lost()).isGreaterThan(mtu);
    assertThat(sizes.lost() - sizes.arrived()).isBetween(1, PacketSizes.PRECISION_BYTES);
    assertThat(sent).hasSizeLessThan(11);
  }
}
