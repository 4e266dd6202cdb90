package io.kserf.healing.actions.fence;

/** Decides what happens during a pass in a {@link FenceWorld}. */
interface Choices {
  /** What can happen before each request of a pass. */
  enum Event {
    NONE,
    CRASH,
    /** The effect takes place, but the operator never learns its result. */
    CRASH_AFTER_EFFECT,
    /** The pass continues, although another operator may have taken over. */
    LEADER_CHANGE,
    NODE_RETURNS,
    FENCE_DELETED,
    LATE_REQUEST_TAKES_EFFECT,
    USER_TURNS_ON
  }

  /** What a method can do with a request. */
  enum Answer {
    OBEYS,
    ACTS_LATER,
    ACTS_WITHOUT_ANSWER,
    SILENT,
    REFUSES
  }

  Event event();

  Answer answer();

  static Choices only(Answer answer) {
    return new Choices() {
      @Override
      public Event event() {
        return Event.NONE;
      }

      @Override
      public Answer answer() {
        return answer;
      }
    };
  }
}
