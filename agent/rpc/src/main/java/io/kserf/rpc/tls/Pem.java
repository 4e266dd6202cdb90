package io.kserf.rpc.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * One block of a PEM file (RFC 7468). Text between blocks is ignored.
 *
 * @param label for example {@code CERTIFICATE}. It starts with {@code ENCRYPTED} for every
 *     password-protected key, including the older format that marks encryption in a header line.
 */
record Pem(String label, byte[] der) {
  /** A bundle of all public CAs is about a quarter of this size. */
  private static final int MAX_BYTES = 1 << 20;

  private static final String BEGIN = "-----BEGIN ";
  private static final String END = "-----END ";
  private static final String DASHES = "-----";

  /**
   * @param fileRole describes the file in error messages, for example {@code the certificate}
   */
  static List<Pem> read(String fileRole, Path file) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      throw new TlsException(
          "cannot read %s %s: %s".formatted(fileRole, file, reason(file, e)), advice(e), e);
    }
    if (bytes.length > MAX_BYTES) {
      throw new TlsException(
          "%s %s is larger than 1 MiB".formatted(fileRole, file), "a PEM file was expected", null);
    }
    try {
      return blocks(new String(bytes, StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException e) {
      throw new TlsException(
          "%s %s is not valid PEM: %s".formatted(fileRole, file, e.getMessage()),
          "was the file truncated or edited?",
          e);
    }
  }

  private static List<Pem> blocks(String text) {
    List<Pem> blocks = new ArrayList<>();
    String label = "";
    boolean encrypted = false;
    var base64 = new StringBuilder();
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.startsWith(BEGIN) && line.endsWith(DASHES)) {
        label = line.substring(BEGIN.length(), line.length() - DASHES.length());
        encrypted = false;
        base64.setLength(0);
      } else if (!label.isEmpty() && line.equals(END + label + DASHES)) {
        byte[] der = Base64.getDecoder().decode(base64.toString());
        blocks.add(new Pem(encrypted ? "ENCRYPTED " + label : label, der));
        label = "";
      } else if (line.indexOf(':') >= 0) {
        encrypted |= line.startsWith("Proc-Type:") && line.endsWith("ENCRYPTED");
      } else if (!label.isEmpty()) {
        base64.append(line);
      }
    }
    if (!label.isEmpty()) {
      throw new IllegalArgumentException("'%s' has no END line".formatted(label));
    }
    return blocks;
  }

  private static String reason(Path file, IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      default ->
          Files.isDirectory(file) ? "it is a directory" : String.valueOf(e.getMessage()).strip();
    };
  }

  private static String advice(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "is the path right, and the volume mounted?";
      case AccessDeniedException _ -> "the user of this process must be able to read it";
      default -> "";
    };
  }
}
