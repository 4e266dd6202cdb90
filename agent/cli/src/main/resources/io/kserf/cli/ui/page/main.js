import {html, numberText, render, setText, withSign} from './dom.js';
import {demands, matches, parse, toggle} from './filter.js';
import {readHistory} from './history.js';
import {thisCluster} from './kubernetes.js';
import {onChanged, state} from './stream.js';
import {showSummary} from './summary.js';
import {showTable} from './table.js';
import {timeText} from './time.js';
import {showTimeline} from './timeline.js';
import {groupIntoZones, onGroupingChosen, showZones} from './zones.js';

/** The order of the members in the table and in each zone. */
const STATUSES = ['failed', 'unreachable', 'leaving', 'alive', 'left'];

const $ = (selector) => document.querySelector(selector);
const filter = $('#filter');
const byName = new Intl.Collator(undefined, {numeric: true}).compare;

let sortedNames = [];
let selectedName;

function show() {
  const {kubernetes} = state;
  const byStatus = new Map([...STATUSES.map((status) => [status, []]), ...Map.groupBy(sortedByName(state.members), ({status}) => status)]);
  const members = [].concat(...byStatus.values());
  const terms = parse(filter.value, members);
  const matching = terms.length ? members.filter((member) => matches(member, terms)) : members;
  const zones = groupIntoZones(members, thisCluster(kubernetes));
  readHistory(state.events, thisCluster(kubernetes));

  showHeader(byStatus.get('failed').length);
  showSummary(state, byStatus, zones);
  showZones(zones, members.length, terms);
  showTimeline(state, (name) => terms.length === 0 || (state.members.has(name) && matches(state.members.get(name), terms)));
  showCounts(byStatus, terms);
  setText($('#matches'), terms.length ? `${numberText(matching.length)} of ${numberText(members.length)} members` : '');
  showTable(matching, state.members.get(selectedName), state);
}

/** Sorts only when members were added, and then starts from the previous order, which is fast. */
function sortedByName(members) {
  sortedNames = sortedNames.filter((name) => members.has(name));
  if (sortedNames.length < members.size) {
    sortedNames = [...new Set([...sortedNames, ...members.keys()])].sort(byName);
  }
  return sortedNames.map((name) => members.get(name));
}

function showHeader(failed) {
  const {agent, kubernetes, outage} = state;
  const name = kubernetes ? `${kubernetes.namespace}/${kubernetes.name}` : 'Serf cluster';
  document.title = (failed ? `${failed} failed – ` : '') + name;
  setText($('h1'), name);
  setText($('#source'), `${outage ? 'Last known' : 'Live'} view of ${agent ? `agent ${agent}` : 'a spectator'}`);
  $('#outage').hidden = !outage;
  document.body.classList.toggle('outdated', Boolean(outage));
  if (outage) {
    setText($('#outage strong'), `Connection lost: ${outage.reason}.`);
    setText($('#outage span'), `The page shows the state at ${timeText(Date.parse(outage.since))}, and reconnects automatically.`);
  }
}

function showCounts(byStatus, terms) {
  const counts = Array.from(byStatus, ([status, {length}]) => ({status, count: length, pressed: demands(terms, 'status', status)}));
  render($('#counts'), counts.filter(({count, pressed}) => count || pressed), ({status, count, pressed}) => html(
    'button',
    {'data-choice': `status=${status}`, 'data-key': status, 'aria-pressed': pressed},
    withSign(status, `${numberText(count)} ${status}`),
  ));
}

/** The filter is kept in the URL, so that it survives a reload and can be shared. */
function onFilterChanged() {
  selectedName = undefined;
  history.replaceState(null, '', filter.value ? `?${new URLSearchParams({filter: filter.value})}` : location.pathname);
  show();
}

function onClick({target}) {
  const choice = target.closest('[data-choice]')?.dataset.choice;
  const name = target.closest('[data-member]')?.dataset.member;
  const row = target.closest('tr');
  if (choice) {
    const [, key, value] = /^(.*?)=(.*)$/s.exec(choice);
    filter.value = toggle(filter.value, key, value);
    onFilterChanged();
  } else if (name && (getSelection().isCollapsed || !row?.contains(getSelection().anchorNode))) {
    selectedName = row && name === selectedName ? undefined : name;
    show();
    $('#selected')?.previousElementSibling.querySelector('[role=button]').focus();
    $('#selected')?.scrollIntoView({block: 'nearest'});
  }
}

filter.value = new URLSearchParams(location.search).get('filter') ?? '';
filter.addEventListener('input', onFilterChanged);
$('main').addEventListener('click', onClick);
onGroupingChosen(show);
onChanged(show);
