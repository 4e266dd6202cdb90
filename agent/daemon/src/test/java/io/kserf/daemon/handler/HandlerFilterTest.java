package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.event.HandlerFilter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandlerFilterTest {
  private static final ClusterEvent JOIN =
      new ClusterEvent.Members(ClusterEvent.Members.Kind.JOIN, List.of());
  private static final ClusterEvent DEPLOY = new ClusterEvent.User(1, "deploy", new byte[0], true);
  private static final ClusterEvent LOAD =
      new ClusterEvent.Query(1, "load", new byte[0], 0, payload -> {});

  private static boolean matches(String filter, ClusterEvent event) {
    return HandlerFilter.parseList(filter).stream().anyMatch(f -> f.matches(event));
  }

  @Test
  void anEmptyFilterAndAStarMatchEverything() {
    for (ClusterEvent event : List.of(JOIN, DEPLOY, LOAD)) {
      assertThat(matches("", event)).isTrue();
      assertThat(matches("*", event)).isTrue();
    }
  }

  @Test
  void aMemberEventMatchesItsOwnKindOnly() {
    assertThat(matches("member-join", JOIN)).isTrue();
    assertThat(matches("member-leave,member-join", JOIN)).isTrue();
    assertThat(matches("member-leave", JOIN)).isFalse();
    assertThat(matches("member-join", DEPLOY)).isFalse();
  }

  @Test
  void userEventsAndQueriesMatchByNameOrWithoutOneAll() {
    assertThat(matches("user", DEPLOY)).isTrue();
    assertThat(matches("user:deploy", DEPLOY)).isTrue();
    assertThat(matches("user:other", DEPLOY)).isFalse();
    assertThat(matches("user:load", LOAD)).isFalse();
    assertThat(matches("query", LOAD)).isTrue();
    assertThat(matches("query:load", LOAD)).isTrue();
    assertThat(matches("query", DEPLOY)).isFalse();
  }

  @Test
  void onlyEventsThatExistAreValidAndBlanksAreNotIgnored() {
    assertThat(HandlerFilter.parseList("member-reap,user:a b,query:x,*"))
        .allMatch(HandlerFilter::isValid);
    assertThat(HandlerFilter.parseList("member-join, user")).anyMatch(filter -> !filter.isValid());
    assertThat(HandlerFilter.parseList("users").getFirst().isValid()).isFalse();
    assertThat(HandlerFilter.parseList("user,").getLast().isValid()).isFalse();
  }

  private static EventHandler script(String event, String name, String text) {
    return new EventHandler(new HandlerFilter(event, name), new Action.Script(text), Duration.ZERO);
  }

  @Test
  void aScriptIsSplitAtTheFirstEqualsSignAndMadeForEachElement() {
    assertThat(EventHandler.ofScript("member-join,user:x=run a=b", Duration.ZERO))
        .containsExactly(script("member-join", "", "run a=b"), script("user", "x", "run a=b"));
    assertThat(EventHandler.ofScript("run", Duration.ZERO)).containsExactly(script("*", "", "run"));
  }

  @Test
  void eventsThatSerfDoesNotHaveMatchOnlyByName() {
    var event = new ClusterEvent.Members(ClusterEvent.Members.Kind.UNREACHABLE, List.of());

    assertThat(matches("*", event)).isFalse();
    assertThat(matches("*,member-unreachable", event)).isTrue();
  }

  @Test
  void aScriptForNoEventIsRefusedInSerfsWords() {
    assertThatThrownBy(() -> EventHandler.ofScript("A=1 run", Duration.ZERO))
        .hasMessage("Invalid event script: Event 'A' invoking '1 run'");
  }
}
