import {html, setText} from './dom.js';
import {state} from './stream.js';

// All times are milliseconds since the epoch, or undefined if they are not known.

export const parseTime = (iso) => (iso ? Date.parse(iso) : undefined);

const UNITS = {h: 3600_000, m: 60_000, s: 1000, ms: 1};

/** Parses a Kubernetes duration such as 1m30s. */
export function parseDuration(text) {
  return [...text.matchAll(/([\d.]+)(ms|h|m|s)/g)].reduce((sum, [, number, unit]) => sum + number * UNITS[unit], 0);
}

export function durationText(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min']].find(([size]) => seconds >= 2 * size) ?? [1, 's'];
  return `${Math.floor(seconds / size)} ${unit}`;
}

const TODAY = new Intl.DateTimeFormat(undefined, {timeStyle: 'medium', hourCycle: 'h23'});
const OTHER_DAY = new Intl.DateTimeFormat(undefined, {month: 'short', day: 'numeric', hour: 'numeric', minute: 'numeric', hourCycle: 'h23'});

export function timeText(time) {
  return (new Date(time).toDateString() === new Date().toDateString() ? TODAY : OTHER_DAY).format(time);
}

export function timeElement(time) {
  return time ? html('time', {datetime: new Date(time).toISOString()}, timeText(time)) : html('span');
}

/** Shows the time that has passed since `time`, and keeps it up to date. */
export const elapsed = (time) => tick(html('span', {'data-since': time}));

/** Shows the time that is left until `time`, and keeps it up to date. */
export const remaining = (time) => tick(html('span', {'data-until': time}));

/** The clocks stop during an outage, because the page does not know what has happened since. */
function tick(element) {
  const now = parseTime(state.outage?.since) ?? Date.now();
  const {since, until} = element.dataset;
  setText(element, since ? durationText(now - since) : (until > now ? `due in ${durationText(until - now)}` : 'due now'));
  return element;
}

setInterval(() => document.querySelectorAll('[data-since], [data-until]').forEach(tick), 1000);
