package io.kserf.swim;

import java.util.List;

/** None of the addresses of a join answered. As in Serf, the message lists the reason for each. */
public final class JoinFailedException extends SwimException {
  private static final long serialVersionUID = 1L;

  private final transient List<String> reasons;

  /**
   * @param reasons one complete sentence for each address
   */
  public JoinFailedException(List<String> reasons) {
    super(combined(reasons));
    this.reasons = List.copyOf(reasons);
  }

  public List<String> reasons() {
    return reasons;
  }

  private static String combined(List<String> reasons) {
    String count = reasons.size() == 1 ? "1 error" : reasons.size() + " errors";
    return count + " occurred:\n\t* " + String.join("\n\t* ", reasons) + "\n\n";
  }
}
