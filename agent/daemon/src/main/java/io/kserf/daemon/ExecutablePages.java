package io.kserf.daemon;

import io.kserf.daemon.os.Libc;
import io.quarkus.runtime.ImageMode;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Unmaps the read-only pages of a native agent's executable. The start reads half of the file, and
 * needs most of it only once, but the kernel counts those pages as the agent's until memory is
 * short. Pages that are used again come from the page cache.
 *
 * <p>The writable part of the image heap stays, also its unchanged pages: another thread could
 * change a page after the check, and that change would be lost.
 */
final class ExecutablePages {
  private static final Path SELF = Path.of("/proc/self");

  private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** A line of smaps that begins a mapping: addresses, permissions, offset, device, inode, file. */
  private static final Pattern MAPPING =
      Pattern.compile("([0-9a-f]+)-([0-9a-f]+) (\\S+) \\S+ \\S+ \\S+ +(.*)");

  /** A line that counts changed pages, such as those with relocations. */
  private static final Pattern CHANGED = Pattern.compile("(Anonymous|Swap): +[1-9].*");

  private static final int MADV_DONTNEED = 4;

  private ExecutablePages() {}

  /** Does nothing on a JVM, whose executable is small. */
  static void releaseRegularly() {
    if (ImageMode.current().isNativeImage()) {
      Thread.ofVirtual().name("kserf-pages").start(ExecutablePages::run);
    }
  }

  private static void run() {
    try {
      Thread.sleep(FIRST_DELAY);
      List<Range> ranges =
          readOnly(
              Files.readAllLines(SELF.resolve("smaps")),
              Files.readSymbolicLink(SELF.resolve("exe")).toString());
      MethodHandle madvise =
          Libc.function(
              "madvise",
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT,
                  ValueLayout.ADDRESS,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_INT));
      while (true) {
        ranges.forEach(range -> release(madvise, range));
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException | IOException e) {
      // Without /proc the pages stay, and the agent works as well.
    }
  }

  /** An address range of the process. */
  record Range(long start, long end) {}

  /**
   * @param smaps lines of /proc/PID/smaps
   * @return where {@code file} is mapped, cannot be written, and has not been changed before
   */
  static List<Range> readOnly(List<String> smaps, String file) {
    var ranges = new ArrayList<Range>();
    boolean inLastRange = false;
    for (String line : smaps) {
      var header = MAPPING.matcher(line);
      if (header.matches()) {
        inLastRange = header.group(4).equals(file) && header.group(3).charAt(1) == '-';
        if (inLastRange) {
          ranges.add(
              new Range(
                  Long.parseUnsignedLong(header.group(1), 16),
                  Long.parseUnsignedLong(header.group(2), 16)));
        }
      } else if (inLastRange && CHANGED.matcher(line).matches()) {
        ranges.removeLast();
        inLastRange = false;
      }
    }
    return ranges;
  }

  private static void release(MethodHandle madvise, Range range) {
    MemorySegment start = MemorySegment.ofAddress(range.start());
    try {
      int _ = (int) madvise.invokeExact(start, range.end() - range.start(), MADV_DONTNEED);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
