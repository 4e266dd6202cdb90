import {parseTime} from './time.js';

// When members changed their status, as far as the events and the operator report it.

const FLAPPING_WINDOW = 10 * 60_000;

/** A member that has failed this often within the window is unreliable, even if it is alive now. */
const FLAPPING_FAILURES = 3;

export const STATUS_AFTER = {
  'member-join': 'alive',
  'member-reachable': 'alive',
  'member-unreachable': 'unreachable',
  'member-failed': 'failed',
  'member-leave': 'left',
};

let knownEvents;

/** By name: the member's changes as `status` and `time`, oldest first. */
let changes = new Map();

/** By name: the member in the status of the SerfCluster. */
let observed = new Map();

/** @param cluster the SerfCluster, if there is one */
export function readHistory(events, cluster) {
  observed = new Map(cluster?.status?.members?.map((member) => [member.name, member]));
  if (events !== knownEvents) {
    knownEvents = events;
    const all = events
      .filter(({event}) => event in STATUS_AFTER)
      .flatMap(({event, time, members}) => members.map((name) => ({name, status: STATUS_AFTER[event], time: parseTime(time)})));
    changes = Map.groupBy(all, ({name}) => name);
  }
}

/** Since when the member has had its status, or undefined if that is not known. */
export function statusSince({name, status}) {
  const change = changes.get(name)?.at(-1);
  if (change?.status === status) {
    return change.time;
  }
  const seen = observed.get(name);
  return seen?.status.toLowerCase() === status ? parseTime(seen.lastTransitionTime) : undefined;
}

/** The changes of the member's last outage, including the change that ended it. */
export function lastOutage(name) {
  const lastDown = changes.get(name)?.findLast(({status}) => status !== 'alive');
  return lastDown ? changesSinceOutage(name, lastDown.time) : [];
}

/** The member's changes from the start of the outage that was in progress at `during`. */
export function changesSinceOutage(name, during) {
  const all = changes.get(name) ?? [];
  return all.slice(all.findLastIndex(({status, time}) => status === 'alive' && time < during) + 1);
}

/** Returns a text such as "failed 4 times in 10 min", or an empty string if the member does not fail often. */
export function flappingText(name, until = Date.now()) {
  const isRecent = ({status, time}) => status === 'failed' && time <= until && time > until - FLAPPING_WINDOW;
  const count = changes.get(name)?.filter(isRecent).length ?? 0;
  return count >= FLAPPING_FAILURES ? `failed ${count} times in ${FLAPPING_WINDOW / 60_000} min` : '';
}
