import {html, render} from './dom.js';

/** The number of members per zone that are compared. Their median hides a single wrong coordinate. */
const SAMPLES = 9;

/** Shows the typical round-trip times between the zones as a matrix. */
export function showTrips(zones) {
  const located = zones
    .map(({value, members}) => ({value, members: sample(members.filter(({coordinate, status}) => coordinate && status === 'alive'))}))
    .filter(({value, members}) => value !== undefined && members.length > 0);
  const rows = located.map((from) => [from.value, ...located.map((to) => tripText(medianTrip(from.members, to.members)))]);
  render(document.querySelector('#trips'), rows.length > 1 ? [rows] : [], () => html(
    'table',
    {},
    html('thead', {}, html('tr', {}, ...['Round trip', ...rows.map(([value]) => value)].map((title) => html('th', {scope: 'col'}, title)))),
    html('tbody', {}, ...rows.map(([value, ...trips]) =>
      html('tr', {}, html('th', {scope: 'row'}, value), ...trips.map((trip) => html('td', {}, trip))))),
  ));
}

function sample(members) {
  const step = Math.max(1, members.length / SAMPLES);
  return Array.from({length: Math.min(SAMPLES, members.length)}, (_, i) => members[Math.floor(i * step)]);
}

function medianTrip(from, to) {
  const trips = from.flatMap((a) => to.filter((b) => b !== a).map((b) => roundTrip(a.coordinate, b.coordinate)));
  return trips.sort((a, b) => a - b)[trips.length >> 1];
}

/** The round-trip time between two coordinates in seconds, as `kserf rtt` estimates it. */
function roundTrip(a, b) {
  const raw = Math.hypot(...a.vec.map((x, i) => x - b.vec[i])) + a.height + b.height;
  const adjusted = raw + a.adjustment + b.adjustment;
  return adjusted > 0 ? adjusted : raw;
}

/** The `name` and `seconds` of the members with the shortest round trips to this member. */
export function nearest(member, members, count) {
  return members
    .filter((other) => other !== member && other.coordinate && member.coordinate)
    .map((other) => ({name: other.name, seconds: roundTrip(member.coordinate, other.coordinate)}))
    .sort((a, b) => a.seconds - b.seconds)
    .slice(0, count);
}

export function tripText(seconds) {
  return seconds === undefined ? '–' : `${Number((seconds * 1000).toPrecision(2))} ms`;
}
