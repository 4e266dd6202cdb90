package io.kserf.playground;

import com.sun.net.httpserver.HttpServer;
import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;

/**
 * A fresh Debian installation with curl and Python, but without Java, git or {@code ps}, which
 * serves as the root directory of the programs that it runs. The project has the same path inside
 * and outside, and processes and the network are shared with the host. It downloads its JDK from a
 * local server that serves the JDK of the tests.
 */
final class NewMachine implements AutoCloseable {
  /**
   * Mounts the directories $2... (up to --) below the root $1, and runs the command that follows.
   */
  private static final String SCRIPT =
      """
      root=$1
      shift
      mount --bind "$root" "$root"
      mount --rbind /proc "$root/proc"
      mount --rbind /dev "$root/dev"
      mount -t tmpfs none "$root/tmp"
      until [ "$1" = -- ]; do
        mkdir -p "$root$1"
        mount --bind "$1" "$root$1"
        shift
      done
      shift
      exec chroot "$root" "$@"
      """;

  private final Path root;
  private final Path cache;
  private final List<Path> folders;
  private final HttpServer mirror;

  private NewMachine(Path root, Path cache, List<Path> folders, HttpServer mirror) {
    this.root = root;
    this.cache = cache;
    this.folders = folders;
    this.mirror = mirror;
  }

  /**
   * Returns nothing if the root directory cannot be changed or Debian packages are unavailable.
   *
   * @param cache an empty directory for the JDK
   * @param folders the directories to make visible inside
   */
  static Optional<NewMachine> create(Path cache, List<Path> folders) {
    Optional<Path> debian = FetchedBinary.NEW_DEBIAN.find();
    if (debian.isEmpty()) {
      return Optional.empty();
    }
    try {
      var all = new ArrayList<>(folders);
      all.add(cache);
      var machine = new NewMachine(debian.get(), cache, all, mirror(cache));
      boolean works =
          new ProcessBuilder(machine.command("/bin/true")).inheritIO().start().waitFor() == 0;
      if (!works) {
        machine.close();
      }
      return works ? Optional.of(machine) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The command prefix that runs a command on this machine. */
  List<String> command(String... command) {
    var all = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "private"));
    if (!"root".equals(System.getProperty("user.name"))) {
      all.addAll(List.of("--user", "--map-root-user"));
    }
    all.addAll(List.of("sh", "-euc", SCRIPT, "sh", root.toString()));
    folders.forEach(folder -> all.add(folder.toString()));
    all.add("--");
    all.addAll(List.of(command));
    return all;
  }

  /** Replaces the environment of this machine. */
  Map<String, String> environment() {
    return Map.of(
        "PATH",
        "/usr/sbin:/usr/bin:/sbin:/bin",
        "HOME",
        "/root",
        "XDG_CACHE_HOME",
        cache.toString(),
        "KSERF_JDK_MIRROR",
        "http://127.0.0.1:" + mirror.getAddress().getPort());
  }

  /** Serves an archive of this JDK and its checksum, under any name. */
  private static HttpServer mirror(Path folder) throws IOException, InterruptedException {
    Path archive = folder.resolve("jdk.tar.gz");
    String sum = pack(Path.of(System.getProperty("java.home")), archive) + "  jdk.tar.gz\n";
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isSum = exchange.getRequestURI().getPath().endsWith(".sha256.txt");
            exchange.sendResponseHeaders(200, isSum ? sum.length() : Files.size(archive));
            if (isSum) {
              exchange.getResponseBody().write(sum.getBytes(StandardCharsets.US_ASCII));
            } else {
              Files.copy(archive, exchange.getResponseBody());
            }
          }
        });
    server.start();
    return server;
  }

  /** Returns the archive's SHA-256 sum. */
  private static String pack(Path jdk, Path archive) throws IOException, InterruptedException {
    Process tar =
        new ProcessBuilder(
                "tar",
                "-C",
                jdk.getParent().toString(),
                "--exclude=jmods",
                "--exclude=src.zip",
                "-c",
                jdk.getFileName().toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      try (var file = new DigestOutputStream(Files.newOutputStream(archive), digest);
          var gzip = new Uncompressed(file)) {
        tar.getInputStream().transferTo(gzip);
      }
      if (tar.waitFor() != 0) {
        throw new IOException("tar failed with " + tar.exitValue());
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Compression would take longer than all the rest. */
  private static final class Uncompressed extends GZIPOutputStream {
    Uncompressed(DigestOutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(0);
    }
  }

  @Override
  public void close() {
    mirror.stop(0);
  }
}
