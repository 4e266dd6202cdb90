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
 * Resolves claims to a member's name that come from a different address. Such a claim is ignored
 * while the member is alive at its known address. However, the known address may come from forged
 * messages, and in a large cluster its next probe can be minutes away. The known address is
 * therefore probed out of turn. If it does not answer, but the claimed address answers to the name,
 * the known member is declared dead.
 *
 * <p>After that, the name can move only with a higher incarnation, so the claimant is sent a dead
 * message with the incarnation that it must exceed. Serf has no such rule, but the rule uses only
 * Serf's messages.
 */
public final class AddressConflicts {
  /** Claims can be forged, so their number is limited. A new claim replaces the oldest claim. */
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
      SwimContext context, PacketSender packetSender, StreamTransport streamTransport) {
    this.context = context;
    this.table = context.table();
    this.packetSender = packetSender;
    this.streamTransport = streamTransport;
  }

  /**
   * Records an alive message that was ignored because it claims a different address for a member.
   */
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

  /** Returns the next member to probe out of turn, or null if there is none. */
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
   * Checks the claimed address after a probe of the known address has failed.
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

  /** Called when any member has declared {@code gone} dead. */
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
