package io.kserf.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/**
 * Checks that images and packages can be built without root, which a build as root would not
 * reveal.
 */
class WithoutRootIT {
  private static final String AS_NOBODY =
      "setpriv --reuid=65534 --regid=65534 --clear-groups env PATH=/usr/bin:/bin ";

  @Test
  void aUserCanRunAProgramInAnotherRootFileSystem() throws Exception {
    var probe = new ProcessBuilder("sh", "-c", AS_NOBODY + "unshare -rm true").start();
    assumeTrue(probe.waitFor() == 0, "needs root, and user namespaces for other users");
    // The script is passed as text, because that user may not be allowed to read the repository.
    var script = Files.readString(Repository.path("deploy/images/run-in-rootfs"));

    var output =
        ProcessResult.run("sh", "-c", AS_NOBODY + "sh -c \"$0\" sh / /tmp echo inside", script)
            .orFail();

    assertThat(output).isEqualTo("inside\n");
  }
}
