import {html, numberText, render, shortKey, svg} from './dom.js';
import {demands} from './filter.js';
import {showTrips} from './trips.js';

// Shows one tile for each member, grouped by zone or by another tag.

/** Larger clusters get tiles without names. */
const MAX_NAMED = 60;
const MAX_LARGE = 12;

/** The status of a larger SerfCluster lists only some members. */
const MAX_LISTED = 50;

/** A tag with more values is not offered for grouping. */
const MAX_ZONES = 16;

/** The tags that usually describe a location, best first. Consul and Nomad use `dc`. */
const LOCATIONS = [/^topology\.kubernetes\.io\/zone$/, /zone$|^az$/i, /^(dc|datacenter)$/, /(region|rack)$/];

/** Offered like a tag if the status of the SerfCluster lists all members with their zones. */
const NODE_ZONE = 'Node/zone';

const section = document.querySelector('#zones');
const tiles = section.querySelector('#tiles');
const choice = section.querySelector('select');

/** The tag that the user has chosen. An empty string means no grouping. */
let chosen;
let shownZones = [];

/**
 * Groups the members.
 *
 * @param cluster the SerfCluster, if there is one
 * @return the `key` of the tag, the `list` of zones, and a function `of` that returns the zone of a member if it has one
 */
export function groupIntoZones(members, cluster) {
  const {members: listed = [], membersTruncated} = cluster?.status ?? {};
  const nodeZones = new Map(listed.filter(({zone}) => zone).map(({name, zone}) => [name, zone]));
  const keys = [...groupingTags(members), ...(nodeZones.size > 0 && !membersTruncated && members.length <= MAX_LISTED ? [NODE_ZONE] : [])];
  const key = chosen === '' || keys.includes(chosen)
    ? chosen
    : LOCATIONS.map((pattern) => keys.find((key) => pattern.test(key))).find(Boolean) ?? '';
  render(choice, ['', ...keys], (value) => html('option', {value, title: value}, shortKey(value) || 'nothing'));
  choice.value = key;
  const valueOf = ({name, tags}) => (key === NODE_ZONE ? nodeZones.get(name) : Object.hasOwn(tags, key) && tags[key]) || undefined;
  const zones = new Map(Array.from(Map.groupBy(members, valueOf), ([value, group]) => {
    const title = value === undefined ? (key ? `no ${shortKey(key)}` : 'all members') : zoneTitle(shortKey(key), value);
    return [value, {value, title, members: group, size: group.filter(({status}) => status !== 'left' && status !== 'leaving').length}];
  }));
  const list = [...zones.values()].sort((a, b) => !a.value - !b.value || a.title.localeCompare(b.title, 'en', {numeric: true}));
  return {key, list, of: (member) => valueOf(member) && zones.get(valueOf(member))};
}

const zoneTitle = (key, value) => (value.startsWith(key) ? value : `${key} ${value}`);

function groupingTags(members) {
  const values = new Map();
  for (const {tags} of members) {
    for (const key in tags) {
      const known = values.get(key) ?? values.set(key, new Set()).get(key);
      if (known.size <= MAX_ZONES) {
        known.add(tags[key]);
      }
    }
  }
  return [...values].filter(([, known]) => known.size > 1 && known.size <= MAX_ZONES).map(([key]) => key).sort();
}

/** The members of each zone must be sorted by status. */
export function showZones({key, list}, total, terms) {
  shownZones = list;
  section.hidden = total === 0;
  // All zones have the same number of columns, so that their tiles have the same size.
  const columns = Math.max(10, Math.ceil(Math.sqrt(2.5 * total) / Math.min(3, list.length)));
  const items = list.map(({value, title, members, size}) => ({
    title,
    size,
    choice: value && key !== NODE_ZONE && `${key}=${value}`,
    pressed: demands(terms, key, value),
    counts: Array.from(Map.groupBy(members, ({status}) => status), ([status, group]) => [status, group.length]),
    ...(total > MAX_NAMED ? {columns} : {named: members.map(({name, status}) => ({name, status})), large: total <= MAX_LARGE}),
  }));
  render(tiles, items, drawZone);
  showTrips(list);
}

function drawZone({title, size, choice, pressed, counts, columns, named, large}) {
  const unhealthy = counts.filter(([status]) => status === 'failed' || status === 'unreachable');
  const text = unhealthy.map(([status, count]) => `${numberText(count)} of ${numberText(size)} ${status}`).join(', ');
  return html(
    'div',
    {role: 'group', 'aria-label': title},
    html('h3', {}, choice ? html('button', {'data-choice': choice, 'data-key': choice, 'aria-pressed': pressed}, title) : title),
    html('small', {'data-status': unhealthy[0]?.[0] ?? 'alive'}, text || `${numberText(size)} alive`),
    named ? html('div', {class: large ? 'named large' : 'named'}, ...named.map(namedTile)) : mosaic(counts, columns),
  );
}

/** Only the first tile of a zone is a tab stop. The arrow keys reach the others. */
function namedTile({name, status}, index) {
  const label = `${name}: ${status}`;
  return html(
    'button',
    {'data-member': name, 'data-key': name, 'data-status': status, tabindex: index ? -1 : 0, 'aria-label': label, title: label},
    html('bdi', {}, name.replace(/(?<=[a-z].*)\..*/i, '')),
  );
}

/** Thousands of elements would be slow, so each row of tiles with the same status is one dashed line. The table lists the members. */
function mosaic(counts, columns) {
  let index = 0;
  const paths = counts.map(([status, count]) => {
    let d = '';
    for (const end = index + count; index < end;) {
      const length = Math.min(end - index, columns - (index % columns));
      d += `M${index % columns} ${Math.floor(index / columns) + 0.5}h${length - 0.1}`;
      index += length;
    }
    return svg('path', {d, 'data-status': status});
  });
  return svg('svg', {viewBox: `0 0 ${columns} ${Math.ceil(index / columns)}`, 'aria-hidden': true}, svg('title'), ...paths);
}

/** Makes a mosaic stand for the member under the pointer. */
function pointAtTile({target, clientX, clientY}) {
  const picture = target.closest('svg');
  if (picture) {
    const {x, y} = new DOMPoint(clientX, clientY).matrixTransform(picture.getScreenCTM().inverse());
    const zone = shownZones[[...tiles.children].indexOf(picture.parentElement)];
    const member = zone.members[Math.floor(y) * picture.viewBox.baseVal.width + Math.floor(x)];
    picture.dataset.member = member?.name ?? '';
    picture.firstChild.textContent = member ? `${member.name}: ${member.status}` : '';
  }
}

tiles.addEventListener('pointermove', pointAtTile);
tiles.addEventListener('click', pointAtTile);
tiles.addEventListener('keydown', (event) => {
  const step = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1}[event.key];
  const buttons = [...tiles.querySelectorAll('.named button')];
  if (step && buttons.includes(event.target)) {
    event.preventDefault();
    buttons[buttons.indexOf(event.target) + step]?.focus();
  }
});

export function onGroupingChosen(listener) {
  choice.addEventListener('change', () => {
    chosen = choice.value;
    listener();
  });
}
