package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message.Dead;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Members whose name is claimed from another address than the known one. While the known address
 * counts as alive, such a claim is ignored. But forged messages may have set that address, and in a
 * large cluster its next probe may be minutes away. So it is probed out of turn. If nothing answers
 * there, but the claimed address answers to that name, the known member is declared dead.
 *
 * <p>After that, the name can move only with a higher incarnation. So the claimant gets a dead
 * message with the incarnation that it must exceed. Serf has no such rule, but the messages are
 * Serf's own.
 */
public final class AddressConflicts {
  /** Claims can be forged, so their number is bounded: a new one replaces the oldest. */
  private static final int MAX_CONFLICTS = 64;

  private final SwimContext context;
  private final MemberTable table;
  private final PacketSender packetSender;
  private final StreamTransport streamTransport;
  private final SequencedMap<String, Claim> claims = new LinkedHashMap<>();

  /**
   * @param isProbed whether the known address was already probed out of turn
   */
  private record Claim(Address address, boolean isProbed) {}

  public AddressConflicts(
      SwimContext context,
      MemberTable table,
      PacketSender packetSender,
      StreamTransport streamTransport) {
    this.context = context;
    this.table = table;
    this.packetSender = packetSender;
    this.streamTransport = streamTransport;
  }

  /** An alive message claimed another address for a member, and was ignored. */
  void onClaim(Member known, Address claimed) {
    if (!context.detection().isExtended() || context.isSelf(known.name())) {
      return;
    }
    if (known.state() == MemberState.DEAD) {
      notifyClaimant(known, claimed);
      return;
    }
    Claim earlier = claims.get(known.name());
    if (earlier != null && earlier.address().equals(claimed)) {
      return;
    }
    if (earlier == null && claims.size() == MAX_CONFLICTS) {
      claims.pollFirstEntry();
    }
    claims.put(known.name(), new Claim(claimed, false));
  }

  /** The next member whose known address is to be probed out of turn, or null. */
  public @Nullable Member nextToProbe() {
    for (Map.Entry<String, Claim> entry : claims.entrySet()) {
      if (!entry.getValue().isProbed()) {
        entry.setValue(new Claim(entry.getValue().address(), true));
        Member known = table.find(entry.getKey());
        if (known != null && isOpen(known, entry.getValue())) {
          return known;
        }
      }
    }
    return null;
  }

  private static boolean isOpen(Member known, Claim claim) {
    return !known.state().isGone() && !known.address().equals(claim.address());
  }

  /**
   * A probe of the known address was not answered.
   *
   * @param onDead receives a dead message if the member answers at the claimed address
   */
  void onProbeFailed(Member probed, Consumer<Dead> onDead) {
    Claim claim = claims.get(probed.name());
    if (claim != null && isOpen(probed, claim)) {
      // If the claim is not confirmed, the regular suspicion decides.
      streamTransport.verifyName(
          claim.address(),
          probed.name(),
          CompletionHandler.of(_ -> onClaimConfirmed(probed, onDead), _ -> {}));
    }
  }

  private void onClaimConfirmed(Member probed, Consumer<Dead> onDead) {
    Member known = table.find(probed.name());
    // The member may have refuted or moved in the meantime.
    if (known != null
        && known.address().equals(probed.address())
        && known.incarnation() == probed.incarnation()) {
      onDead.accept(deadMessage(known));
    }
  }

  /** A member was declared dead, by this one or another. */
  void onDeath(Member gone) {
    Claim claim = claims.remove(gone.name());
    if (claim != null && !claim.address().equals(gone.address())) {
      notifyClaimant(gone, claim.address());
    }
  }

  private void notifyClaimant(Member dead, Address claimed) {
    packetSender.reply(claimed, dead.name(), deadMessage(dead));
  }

  private Dead deadMessage(Member member) {
    return new Dead(member.incarnation(), member.name(), context.config().name());
  }
}
