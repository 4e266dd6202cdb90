/** The state of the cluster, kept up to date. Its events are sorted by time. */
export const state = {agent: '', outage: undefined, members: new Map(), events: [], kubernetes: undefined};

let changed = () => {};

/** @param listener is called after each change, and now if there is something to show */
export function onChanged(listener) {
  changed = listener;
  if (state.members.size > 0 || state.outage) {
    changed();
  }
}

const RECONNECT_PAUSE = 3000;

const MAX_EVENTS = 500;

const MEMBER_EVENTS = {
  MemberJoined: 'member-join',
  MemberRecovered: 'member-join',
  MemberLeft: 'member-leave',
  MemberFailed: 'member-failed',
  MemberForgotten: 'member-reap',
};

/** Converts an operator Event such as "member web1 (10.0.0.1:7946) failed" to the form of the agent's events. */
function withMember(event) {
  const [, member] = /^member (.+) \(\S+\) /.exec(event.note) ?? [];
  return member && event.reason in MEMBER_EVENTS ? {time: event.time, event: MEMBER_EVENTS[event.reason], members: [member]} : event;
}

function apply(change) {
  state.agent = change.agent;
  state.outage = change.outage;
  state.kubernetes = change.kubernetes ?? state.kubernetes;
  change.members.forEach((member) => state.members.set(member.name, member.unreachable ? {...member, status: 'unreachable'} : member));
  change.removed?.forEach((name) => state.members.delete(name));
  if (change.events.length) {
    // The operator's events may arrive late.
    const events = [...state.events, ...change.events.map(withMember)];
    state.events = events.sort((a, b) => Date.parse(a.time) - Date.parse(b.time)).slice(-MAX_EVENTS);
  }
  changed();
}

function connect() {
  const stream = new EventSource('api/stream');
  stream.addEventListener('state', ({data}) => {
    state.members.clear();
    state.events = [];
    apply(JSON.parse(data));
  });
  stream.addEventListener('change', ({data}) => apply(JSON.parse(data)));
  stream.addEventListener('error', () => {
    state.outage ??= {since: new Date().toISOString(), reason: 'the server of this page has exited or cannot be reached'};
    changed();
    // The browser connects again by itself, but not after an HTTP error, such as that of a proxy.
    if (stream.readyState === EventSource.CLOSED) {
      setTimeout(connect, RECONNECT_PAUSE);
    }
  });
}

connect();
