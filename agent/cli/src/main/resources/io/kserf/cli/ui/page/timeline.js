import {html, namesText, timeElement} from './dom.js';
import {healingsOf, policiesOf} from './kubernetes.js';
import {oftenFailed} from './transitions.js';

const list = document.querySelector('#timeline ol');

const MEMBER_EVENTS = {
  'member-join': 'joined',
  'member-leave': 'left',
  'member-update': 'changed its tags or address',
  'member-reap': 'was removed from the list',
};

/** The agents answer these queries themselves. */
const KEY_QUERIES = {
  '_serf_install-key': 'a gossip key was installed',
  '_serf_use-key': 'a gossip key became the primary one',
  '_serf_remove-key': 'a gossip key was removed',
};

let shown;

/**
 * The newest first, without those of policies and healings for other clusters.
 *
 * @param isShown whether the filter selects the member of this name; events that are about no member are always there
 */
export function showTimeline({events, kubernetes}, isShown) {
  const ours = policiesOf(kubernetes);
  const others = kubernetes?.policies.filter((policy) => !ours.includes(policy)) ?? [];
  const otherPolicies = new Set(others.map(({metadata}) => metadata.name));
  const otherHealings = new Set(others.flatMap((policy) => healingsOf(policy, kubernetes)).map(({metadata}) => metadata.name));
  const entries = events
    .filter(({policy, healing}) => !otherPolicies.has(policy) && !otherHealings.has(healing))
    .map((event) => ({event, members: membersOf(event).filter(isShown)}))
    .filter(({event, members}) => members.length > 0 || membersOf(event).length === 0);
  const newest = entries.map(({event, members}) => `${event.time} ${members}`).join();
  if (newest !== shown) {
    shown = newest;
    replaceChanged(entries.reverse().map(item));
  }
}

function membersOf({members, note}) {
  return members ?? /^node (\S+): /.exec(note)?.slice(1) ?? [];
}

/** Most are as before: to insert all again would take long. */
function replaceChanged(newest) {
  newest.forEach((element, i) => {
    if (list.children[i] !== element) {
      list.insertBefore(element, list.children[i]);
    }
  });
  while (list.children.length > newest.length) {
    list.lastChild.remove();
  }
}

/** By event: its element, and the members that it shows. */
const items = new WeakMap();

function item({event, members}) {
  const shownMembers = members.join();
  if (items.get(event)?.shownMembers !== shownMembers) {
    items.set(event, {shownMembers, element: draw(event, members)});
  }
  return items.get(event).element;
}

function draw(event, members) {
  return html(
    'li',
    {'data-event': event.event, 'data-warning': Boolean(event.warning)},
    timeElement(event.time),
    ' ',
    html('span', {}, ...text(event, members)),
  );
}

function text({event, time, name, payload, reason, note}, members) {
  if (event === 'operator') {
    return [html('strong', {}, reason), ` ${note}`];
  }
  if (event === 'member-failed') {
    return failures(members, Date.parse(time));
  }
  if (event in MEMBER_EVENTS) {
    return [`${namesText(members)} ${MEMBER_EVENTS[event]}`];
  }
  if (event === 'query' && Object.hasOwn(KEY_QUERIES, name)) {
    return [KEY_QUERIES[name]];
  }
  return [`${event === 'query' ? 'query' : 'event'} ${name} `, html('code', {}, payload)];
}

/** Those that fail often stand out. */
function failures(members, time) {
  const groups = Map.groupBy(members, (member) => oftenFailed(member, time));
  return [...groups].flatMap(([often, names], i) => [
    `${i ? ', ' : ''}${namesText(names)} `,
    often ? html('strong', {class: 'often'}, often) : 'failed',
  ]);
}
