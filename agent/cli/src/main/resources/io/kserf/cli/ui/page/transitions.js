// When members last changed their status, and how often they failed, as far as it is known.

const WINDOW = 10 * 60_000;

/** A member that failed so often within the window is unreliable, though it may be alive. */
const MANY_FAILURES = 3;

const STATUS_AFTER = {'member-join': 'alive', 'member-leave': 'left', 'member-failed': 'failed'};

let knownEvents;

/** By name: the last change of the status that an event told, and the times of all failures in milliseconds. */
let changes = new Map();
let failures = new Map();

/** By name: what the operator saw. */
let observed = new Map();

/** @param cluster the SerfCluster, if there is one */
export function readTransitions(events, cluster) {
  observed = new Map(cluster?.status?.memberList?.map((member) => [member.name, member]));
  if (events === knownEvents) {
    return;
  }
  knownEvents = events;
  changes = new Map();
  failures = new Map();
  for (const {event, time, members} of events) {
    const status = STATUS_AFTER[event];
    for (const name of status ? members : []) {
      changes.set(name, {status, time});
      if (status === 'failed') {
        failures.set(name, [...(failures.get(name) ?? []), Date.parse(time)]);
      }
    }
  }
}

/** Since when the member has its status; undefined if that is not known. */
export function statusSince({name, status}) {
  const change = changes.get(name);
  if (change?.status === status) {
    return change.time;
  }
  const seen = observed.get(name);
  return seen?.status.toLowerCase() === status ? seen.lastTransitionTime : undefined;
}

/** Such as "failed 4 times in 10 min", counted back from that time; empty if it is not often. */
export function oftenFailed(name, until = Date.now()) {
  const count = failures.get(name)?.filter((time) => time <= until && time > until - WINDOW).length ?? 0;
  return count >= MANY_FAILURES ? `failed ${count} times in ${WINDOW / 60_000} min` : '';
}
