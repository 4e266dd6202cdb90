import {showClusters} from './clusters.js';
import {showCommands} from './commands.js';
import {html, setText, signInText} from './dom.js';
import {count, demands, matches, parse, toggle} from './filter.js';
import {showHealing} from './healing.js';
import {thisCluster} from './kubernetes.js';
import {onGroupingChosen, select, showMap} from './map.js';
import {showPlan} from './plan.js';
import {onChanged, state} from './stream.js';
import {showTable} from './table.js';
import {showTimeline} from './timeline.js';
import {readTransitions} from './transitions.js';
import {showTrips} from './trips.js';
import {keepInUrl, readFromUrl} from './url.js';

const filter = document.querySelector('#filter');
const counts = document.querySelector('#counts');
const outage = document.querySelector('#outage');
const byName = new Intl.Collator(undefined, {numeric: true}).compare;

let shownCounts;
let names = [];
let clicked;

function show() {
  const members = sorted(state.members);
  const terms = parse(filter.value, members);
  const shown = members.filter((member) => matches(member, terms));
  const failed = members.filter((member) => member.status === 'failed');
  const {kubernetes} = state;
  const title = kubernetes ? `Serf cluster ${kubernetes.namespace}/${kubernetes.name}` : 'Serf cluster';
  document.title = (failed.length ? `${failed.length} failed – ` : '') + title;
  setText(document.querySelector('h1'), title);
  setText(document.querySelector('#source'), `as agent ${state.agent} sees it`);
  setText(document.querySelector('#matches'), `${shown.length} of ${members.length} members`);
  readTransitions(state.events, thisCluster(kubernetes));
  const counted = count(members, terms);
  showCounts(counted, terms);
  showTable(shown);
  const valuesOf = new Map([...counted].map(([key, values]) => [key, [...values.keys()].sort(byName)]));
  valuesOf.delete('status');
  showMap(members, shown, [...valuesOf.keys()], choose);
  showTrips(members, valuesOf);
  const member = state.members.get(clicked);
  showCommands(member ?? {status: demands(terms, 'status', 'failed') ? 'failed' : undefined}, state);
  showPlan(member, kubernetes);
  showHealing(state, failed);
  showClusters(kubernetes);
  showTimeline(state, (name) => terms.length === 0 || (state.members.has(name) && matches(state.members.get(name), terms)));
  showOutage();
}

/** Most of the names are in order already, which makes sorting fast. */
function sorted(members) {
  const known = new Set(names);
  const added = [...members.keys()].filter((name) => !known.has(name));
  names = names.filter((name) => members.has(name));
  if (added.length) {
    names = [...names, ...added].sort(byName);
  }
  return names.map((name) => members.get(name));
}

function showCounts(all, terms) {
  // Only if they have changed: a click on a button that is replaced meanwhile is lost.
  const newest = JSON.stringify([[...all].map(([key, values]) => [key, [...values]]), terms]);
  if (newest === shownCounts) {
    return;
  }
  shownCounts = newest;
  const groups = [...all].map(([key, values]) =>
    html('dl', {}, html('dt', {}, key), ...[...values].sort(([a], [b]) => byName(a, b)).map(([value, number]) =>
      html('dd', {}, choice(key, value, number, terms)))));
  const focused = counts.contains(document.activeElement) && document.activeElement.dataset.choice;
  counts.replaceChildren(...groups);
  if (focused) {
    [...counts.querySelectorAll('button')].find((button) => button.dataset.choice === focused)?.focus();
  }
}

function choice(key, value, number, terms) {
  const pressed = demands(terms, key, value);
  const button = html(
    'button',
    {type: 'button', 'aria-pressed': pressed, 'data-choice': `${key}=${value}`},
    ...(key === 'status' ? [signInText(value), ' '] : []),
    value,
    ' ',
    html('span', {}, number),
  );
  button.addEventListener('click', () => choose(key, value));
  return button;
}

function choose(key, value) {
  filter.value = toggle(filter.value, key, value);
  filterChanged();
}

/** Says since when the state is old. Screen readers read only the first sentence, as the age changes each second. */
function showOutage() {
  outage.hidden = !state.outage;
  document.body.classList.toggle('old', Boolean(state.outage));
  if (state.outage) {
    const since = new Date(state.outage.since);
    setText(outage.querySelector('strong'), `Connection lost: ${state.outage.reason}.`);
    setText(
      outage.querySelector('span'),
      `This is the state of ${since.toLocaleTimeString()}, ${age(since)} ago. It is updated as soon as the agent answers.`,
    );
  }
}

function age(since) {
  const seconds = Math.max(0, Math.round((Date.now() - since) / 1000));
  if (seconds < 60) {
    return `${seconds} s`;
  }
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

function filterChanged() {
  clicked = undefined;
  keepInUrl('filter', filter.value ? [filter.value] : []);
  show();
}

filter.value = readFromUrl('filter')[0] ?? '';
filter.addEventListener('input', filterChanged);
document.querySelector('#members tbody').addEventListener('pointerover', ({target}) => {
  select(target.closest('tr')?.dataset.member);
});
/** Names in the table and in healings are no real buttons, as the text of those cannot be selected. */
document.querySelector('main').addEventListener('keydown', (event) => {
  if (['Enter', ' '].includes(event.key) && event.target.matches('[data-member] [role=button]')) {
    event.preventDefault();
    event.target.click();
  }
});
document.querySelector('main').addEventListener('click', ({target}) => {
  const member = target.closest('[data-member]')?.dataset.member;
  if (member) {
    clicked = member;
    select(member);
    show();
    // Not if the user selects text.
    if (getSelection().isCollapsed) {
      document.querySelector('#selected').scrollIntoView({block: 'nearest'});
    }
  }
});
onGroupingChosen(show);
document.querySelector('#trips select').addEventListener('change', show);
onChanged(show);
setInterval(showOutage, 1000);
