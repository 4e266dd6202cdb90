package io.kserf.spectator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.MemberStatus;
import io.kserf.swim.Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ViewComparisonTest {
  private final Map<Address, PeerView> views = new HashMap<>();
  private final Map<Address, String> failures = new HashMap<>();
  private final Map<Address, String> peers = new HashMap<>();

  @Test
  void membersThatSeeTheSameAgree() {
    see("abc", "abc");
    assertThat(comparison().isUnanimous()).isTrue();
    assertThat(lines()).containsExactly("a, b, c see 3 members alive");
  }

  @Test
  void aClusterThatIsSplitHasGroupsThatSeeOnlyThemselves() {
    see("abcde", "abcde");
    see("fg", "fg");
    see("h", "h");
    assertThat(comparison().isUnanimous()).isFalse();
    assertThat(lines())
        .containsExactly(
            "a, b and 3 more see 5 members alive",
            "f, g see only each other",
            "h sees only itself");
  }

  @Test
  void aMemberThatIsGoneForOneOnlyIsNamed() {
    see("abcd", "abcde");
    see("e", "abe", Map.of("c", MemberStatus.FAILED));
    assertThat(lines())
        .containsExactly("a, b and 2 more see 5 members alive", "e sees c failed, d unknown");
  }

  @Test
  void aMemberThatOneStillSeesIsNamed() {
    see("ab", "ab");
    see("c", "abcx");
    assertThat(lines()).containsExactly("a, b see 2 members alive", "c sees c, x still alive");
  }

  @Test
  void anAddressThatDiffersIsNamed() {
    see("ab", "abc");
    see("c", "abc");
    var moved = new TreeMap<>(views.get(address('c')).alive());
    moved.put("b", address('z'));
    views.put(address('c'), new PeerView(moved, new TreeMap<>(), Map.of()));
    assertThat(lines())
        .containsExactly(
            "a, b at 10.0.0.98:7946 see 3 members alive",
            "c sees b at 10.0.0.122:7946 instead of 10.0.0.98:7946");
  }

  @Test
  void membersOfTheSameNameAreToldApartByTheirAddresses() {
    see("abc", "abc");
    views.put(
        address('z'),
        new PeerView(new TreeMap<>(Map.of("a", address('z'))), new TreeMap<>(), Map.of()));
    assertThat(lines())
        .containsExactly(
            "a at 10.0.0.97:7946, b, c see 3 members alive",
            "a at 10.0.0.122:7946 sees only itself");
  }

  /** This happens when a member is reached through a tunnel. */
  @Test
  void aMemberThatAnswersAtAnAddressThatNobodyListsIsNamedByIt() {
    see("a", "ab");
    views.put(address('z'), views.remove(address('a')));
    failures.put(address('a'), "no answer");
    assertThat(lines()).containsExactly("10.0.0.122:7946 sees 2 members alive");
    assertThat(comparison().silent()).containsExactly(Map.entry("a", "no answer"));
  }

  @Test
  void differencesAboutOtherMembersCanBeLeftOut() {
    see("abc", "abcdx");
    see("d", "abcdy");
    failures.put(address('x'), "no answer");
    failures.put(address('y'), "connection refused");
    assertThat(comparison().disputed()).containsExactly("x", "y");
    assertThat(comparison().limitedTo(Set.of("x")).lines())
        .containsExactly("a, b, c see 5 members alive", "d sees x unknown");
    assertThat(comparison().limitedTo(Set.of()).isUnanimous()).isTrue();
    assertThat(comparison().limitedTo(Set.of()).silent()).containsOnlyKeys("x");
  }

  @Test
  void aClusterThatWasGivenAnAddressOfThisOneIsToldApart() {
    see("abc", "abc");
    see("np", "np");
    peers.put(address('n'), "m");
    peers.put(address('p'), "p");
    assertThat(lines())
        .containsExactly(
            "a, b, c see 3 members alive", "n, p see only each other", "n has the address of m");
    assertThat(comparison().limitedTo(Set.of()).isUnanimous()).isTrue();
  }

  private List<String> lines() {
    return comparison().lines();
  }

  private ViewComparison comparison() {
    return ViewComparison.of(views, failures, peers);
  }

  private static Address address(int name) {
    return Address.ipv4(10, 0, 0, name, 7946);
  }

  private void see(String observers, String alive) {
    see(observers, alive, Map.of());
  }

  /** Each letter is the name of one member. */
  private void see(String observers, String alive, Map<String, MemberStatus> gone) {
    var addresses = new TreeMap<String, Address>();
    alive.chars().forEach(c -> addresses.put("" + (char) c, address(c)));
    observers
        .chars()
        .forEach(
            c -> views.put(address(c), new PeerView(addresses, new TreeMap<>(gone), Map.of())));
  }
}
