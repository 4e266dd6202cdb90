import {html, namesText, render} from './dom.js';
import {flappingText, STATUS_AFTER} from './history.js';
import {healingsOf, policiesOf} from './kubernetes.js';
import {parseTime, timeElement} from './time.js';

const MAX_ENTRIES = 100;

/** Member events of one kind within this time share an entry, as do a SerfEvent and its user event. */
const BURST = 5000;

const MEMBER_EVENTS = {
  'member-join': 'joined',
  'member-leave': 'left',
  'member-failed': 'failed',
  'member-unreachable': 'became unreachable',
  'member-reachable': 'responded again',
  'member-update': 'changed tags or address',
  'member-reap': 'removed from the list',
};

/** The agents answer these queries themselves. */
const KEY_QUERIES = new Map([
  ['_serf_install-key', 'Gossip key installed'],
  ['_serf_use-key', 'Primary gossip key changed'],
  ['_serf_remove-key', 'Gossip key removed'],
]);

/** @param isShown whether the filter selects the member with this name. Events that concern no member are always shown. */
export function showTimeline({events, kubernetes}, isShown) {
  const sent = (kubernetes?.serfEvents ?? []).map(serfEventEntry);
  const foreign = foreignNames(kubernetes);
  const entries = [];
  for (const {time: iso, event, members, name, payload, reason, note, warning, policy, healing} of events) {
    const time = parseTime(iso);
    if (members) {
      members.filter(isShown).forEach((member) => addMember(entries, event, member, time));
    } else if (event === 'operator') {
      const [, node] = /^node (\S+): /.exec(note) ?? [];
      if (!foreign.has(policy ?? healing) && (!node || isShown(node))) {
        entries.push({time, text: reason, detail: note, status: warning ? 'warning' : 'none'});
      }
    } else if (!sent.some((entry) => entry.name === name && Math.abs(entry.time - time) < BURST)) {
      const text = event === 'query' ? KEY_QUERIES.get(name) ?? `Query ${name}` : `Event ${name}`;
      entries.push({time, text, detail: payload, status: 'none'});
    }
  }
  const newest = [...entries, ...sent].sort((a, b) => a.time - b.time).slice(-MAX_ENTRIES).reverse();
  render(document.querySelector('#timeline ol'), newest, ({time, names, text, detail, status}) => html(
    'li',
    {'data-status': status},
    timeElement(time),
    html('p', {}, html('span', {}, names && `${namesText(names)} `, text), detail && html('small', {}, detail)),
  ));
}

function addMember(entries, event, name, time) {
  const text = (event === 'member-failed' && flappingText(name, time)) || MEMBER_EVENTS[event];
  const burst = entries.slice(-2).find((entry) => entry.text === text && time - entry.time < BURST);
  if (!burst) {
    entries.push({time, text, names: [name], status: STATUS_AFTER[event] ?? 'none'});
  } else if (!burst.names.includes(name)) {
    burst.names.push(name);
  }
}

/** The names of the policies and healings of other clusters. */
function foreignNames(kubernetes) {
  const own = new Set([...policiesOf(kubernetes), ...healingsOf(kubernetes)]);
  const all = kubernetes ? [...kubernetes.policies, ...kubernetes.healings] : [];
  return new Set(all.filter((object) => !own.has(object)).map(({metadata}) => metadata.name));
}

function serfEventEntry({metadata, spec: {name}, status: {phase = 'Pending', sendTime, handlers, expected, acknowledged = 0} = {}}) {
  const counts = handlers
    ? `${handlers.accepted} of ${handlers.expected} pods and scripts`
    : expected !== undefined && `${acknowledged} of ${expected} members`;
  return {
    name,
    time: parseTime(sendTime ?? metadata.creationTimestamp),
    text: `Event ${name}`,
    detail: counts ? `${phase}: ${counts}` : phase,
    status: phase === 'Failed' ? 'warning' : 'none',
  };
}
