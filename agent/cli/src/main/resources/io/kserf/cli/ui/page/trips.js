import {html} from './dom.js';
import {median, roundTrip, sample} from './layout.js';
import {duration} from './map.js';

/** Of each value. Their median hides a single wrong coordinate. */
const SAMPLES = 9;
const SLOWEST = 3;

const section = document.querySelector('#trips');
const choice = section.querySelector('select');
const table = section.querySelector('table');
const slowest = section.querySelector('p');

let shown;

/**
 * The round trips between the values of a tag, as a matrix.
 *
 * @param valuesOf Map of the tags to choose from to their values
 */
export function showTrips(members, valuesOf) {
  section.hidden = valuesOf.size === 0;
  if (section.hidden) {
    return;
  }
  const keys = [...valuesOf.keys()];
  if (choice.options.length !== keys.length || keys.some((key, i) => choice.options[i].value !== key)) {
    const before = choice.value;
    choice.replaceChildren(...keys.map((key) => html('option', {}, key)));
    choice.value = keys.includes(before) ? before : (keys.find((key) => /zone/i.test(key)) ?? keys[0]);
  }
  const key = choice.value;
  const located = Map.groupBy(members.filter((member) => member.coordinate), (member) => member.tags[key]);
  const values = valuesOf.get(key).filter((value) => located.has(value));
  const samples = values.map((value) => sample(located.get(value), SAMPLES));
  const trips = samples.map((from) => samples.map((to) => typical(from, to)));
  // Only if need be: it would end the user's selection of text.
  const newest = JSON.stringify([values, trips.map((row) => row.map(duration))]);
  if (newest !== shown) {
    shown = newest;
    draw(values, trips);
  }
}

/** Undefined between a single member and itself. */
function typical(from, to) {
  const trips = from.flatMap((a) => to.filter((b) => b !== a).map((b) => [roundTrip(a.coordinate, b.coordinate)]));
  return median(trips)[0];
}

function draw(values, trips) {
  const head = (scope, value) => html('th', {scope}, value);
  table.replaceChildren(
    html('thead', {}, html('tr', {}, html('td'), ...values.map((value) => head('col', value)))),
    html('tbody', {}, ...values.map((value, i) =>
      html('tr', {}, head('row', value), ...trips[i].map((trip) => html('td', {}, duration(trip)))))),
  );
  const pairs = values.flatMap((from, i) => values.slice(i + 1).map((to, j) => ({from, to, trip: trips[i][i + 1 + j]})));
  const texts = pairs.sort((a, b) => b.trip - a.trip).slice(0, SLOWEST).map(({from, to, trip}) => `${from} – ${to} ${duration(trip)}`);
  slowest.textContent = texts.length ? `Slowest: ${texts.join(', ')}` : '';
}
