package io.kserf.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExecutablePagesTest {
  @Test
  void onlyUnchangedPagesOfTheExecutableThatCannotBeWrittenAreReturned() {
    var smaps =
        """
        55f000000000-55f000400000 r--p 00000000 08:01 42                         /opt/my kserf
        Rss:                4096 kB
        Anonymous:             0 kB
        Swap:                  0 kB
        55f000400000-55f002000000 r-xp 00400000 08:01 42                         /opt/my kserf
        Anonymous:             0 kB
        55f002000000-55f002100000 r--p 02000000 08:01 42                         /opt/my kserf
        Anonymous:             4 kB
        Swap:                  4 kB
        55f002200000-55f002300000 r--p 02200000 08:01 42                         /opt/my kserf
        Anonymous:             0 kB
        Swap:                  4 kB
        55f002300000-55f002400000 rw-p 02300000 08:01 42                         /opt/my kserf
        Anonymous:             0 kB
        7f0000000000-7f0000200000 r-xp 00000000 08:01 43                         /lib/libc.so.6
        Anonymous:             0 kB
        7f0000200000-7f0000300000 rw-p 00000000 00:00 0\s
        Anonymous:             0 kB
        """;

    assertThat(ExecutablePages.readOnly(smaps.lines().toList(), "/opt/my kserf"))
        .containsExactly(
            new ExecutablePages.Range(0x55f000000000L, 0x55f000400000L),
            new ExecutablePages.Range(0x55f000400000L, 0x55f002000000L));
  }

  @Test
  void theKernelNamesTheExecutableAsItsLinkDoes() throws Exception {
    List<String> smaps = Files.readAllLines(Path.of("/proc/self/smaps"));
    String executable = Files.readSymbolicLink(Path.of("/proc/self/exe")).toString();

    assertThat(ExecutablePages.readOnly(smaps, executable)).isNotEmpty();
  }
}
