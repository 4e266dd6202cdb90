package io.kserf.cli;

import io.kserf.cli.terminal.Terminal;
import java.util.Optional;

/** A terminal of a fixed size, or no terminal if the size is empty. */
public record FixedTerminal(Optional<Size> fixed) implements Terminal {
  @Override
  public boolean isInteractive() {
    return fixed.isPresent();
  }

  @Override
  public Size size() {
    return fixed.orElseThrow();
  }
}
