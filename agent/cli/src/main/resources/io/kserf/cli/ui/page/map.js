import {tagTexts} from './columns.js';
import {html, setText, sign, signInText, svg, timeText} from './dom.js';
import {MAX_POINTS, fold} from './groups.js';
import {nearest, place, spread} from './layout.js';
import {oftenFailed, statusSince} from './transitions.js';
import {keepInUrl, readFromUrl} from './url.js';

const MARGIN = 36;
const POINT_SIZE = 13;
const SCALE_WIDTH = 120;

/** About that of a label's font. */
const CHARACTER_WIDTH = 7;

const MAX_UNPLACED = 20;

const picture = document.querySelector('#map svg');
const scale = picture.querySelector('#scale');
const unplaced = document.querySelector('#unplaced');
const details = document.querySelector('#details');
const hint = details.textContent;
const grouping = document.querySelector('#grouping select');

/** The tag that the user has chosen. */
let [groupKey = ''] = readFromUrl('group');

/** By the name of a member or group: its place in the network, its point, and the label of that. */
let places = new Map();
const points = new Map();
const labels = new Map();

let members = [];
let faint = new Set();
let selected;
let choose;

/** Of the picture: to ask the browser at each change would take long. */
let width = 0;
let height = 0;

/** By name: how far a point was moved from its place, so that it hides no other. The next time it begins there, and hardly moves. */
let shifts = new Map();
const SHIFT_KEPT = 0.95;

/** Members with a coordinate, or groups of them. */
let placed = [];

/**
 * @param all members, in the order of the arrow keys
 * @param shown those of them that the filter selects. The others are faint, or not there if all would be too many.
 * @param keys of the tags by which members can be grouped
 * @param chooseFilter is called with the key and value of a group that the user opens
 */
export function showMap(all, shown, keys, chooseFilter) {
  offerGroups(keys);
  members = all;
  choose = chooseFilter;
  const areTooMany = all.length > MAX_POINTS;
  faint = new Set(areTooMany ? [] : all.filter((member) => !shown.includes(member)));
  placed = (areTooMany ? shown : all).filter((member) => member.coordinate);
  // A single group is open.
  const groups = groupKey ? fold(shown.filter((member) => member.coordinate), groupKey) : [];
  if (groups.length > 1) {
    placed = groups;
  } else if (placed.length > MAX_POINTS) {
    placed = fold(placed);
  }
  places = place(placed, places);
  draw();
  const others = shown.filter((member) => !member.coordinate);
  unplaced.hidden = others.length === 0;
  unplaced.replaceChildren(
    `${others.length} without a coordinate yet: `,
    ...others.slice(0, MAX_UNPLACED).map((member) => html('span', {}, signInText(member.status), ' ', member.name)),
    others.length > MAX_UNPLACED ? '…' : '',
  );
  showDetails();
}

function offerGroups(keys) {
  const all = ['', ...keys];
  grouping.parentElement.hidden = keys.length === 0;
  if (all.length !== grouping.options.length || all.some((key, i) => grouping.options[i].value !== key)) {
    grouping.replaceChildren(...all.map((key) => html('option', {value: key}, key || 'distance, if there are many')));
    grouping.value = groupKey;
  }
}

/** @param changed is called after the user has chosen another tag */
export function onGroupingChosen(changed) {
  grouping.addEventListener('change', () => {
    groupKey = grouping.value;
    keepInUrl('group', groupKey ? [groupKey] : []);
    changed();
  });
}

function draw() {
  if (width === 0) {
    return; // The browser tells the size soon, and then this is called again.
  }
  const {positions, factor} = fit(placed.map((member) => places.get(member.name)));
  for (const [name, point] of points) {
    if (!places.has(name)) {
      point.remove();
      labels.get(name).remove();
      points.delete(name);
    }
  }
  placed.forEach((member, i) => {
    const point = pointOf(member);
    move(point, positions[i]);
    point.classList.toggle('faint', faint.has(member));
  });
  showLabels(positions);
  showScale(factor);
}

/** The area of a group grows with its members. */
const radius = (member) => POINT_SIZE / 2 + 2 + Math.min(30, Math.sqrt(member.size ?? 0) / 2);

/** From seconds to pixels; `factor` is pixels per second. */
function fit(seconds) {
  const [left, right, top, bottom] = [0, 1].flatMap((axis) => {
    const values = seconds.map((point) => point[axis]);
    return [Math.min(...values), Math.max(...values)];
  });
  const widest = Math.min((width - 2 * MARGIN) / (right - left), (height - 3 * MARGIN) / (bottom - top));
  const factor = Number.isFinite(widest) ? widest : 0;
  const exact = seconds.map(([x, y]) => [
    width / 2 + factor * (x - (left + right) / 2),
    (height - MARGIN) / 2 + factor * (y - (top + bottom) / 2),
  ]);
  const positions = exact.map(([x, y], i) => {
    const [dx, dy] = shifts.get(placed[i].name) ?? [0, 0];
    return [x + SHIFT_KEPT * dx, y + SHIFT_KEPT * dy];
  });
  const distance = Math.max(POINT_SIZE, ...placed.filter((member) => member.size).map((group) => 2 * radius(group)));
  spread(positions, distance, [width, height - MARGIN]);
  shifts = new Map(placed.map(({name}, i) => [name, [0, 1].map((axis) => positions[i][axis] - exact[i][axis])]));
  return {positions, factor};
}

/** To whole pixels, as coordinates always change a little. */
function move(element, [x, y]) {
  element.style.transform = `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
}

function pointOf(member) {
  let point = points.get(member.name);
  if (!point) {
    point = svg('g', {role: member.size ? 'button' : 'img', tabindex: -1}, svg('circle'));
    point.addEventListener('pointerenter', () => select(member.name));
    point.addEventListener('focus', () => select(member.name));
    if (member.size) {
      point.addEventListener('click', () => choose(member.key, member.value));
    } else {
      point.dataset.member = member.name;
    }
    points.set(member.name, point);
    picture.querySelector('#points').append(point);
    const label = svg('text');
    labels.set(member.name, label);
    picture.querySelector('#labels').append(label);
  }
  point.querySelector('circle').setAttribute('r', radius(member));
  setText(labels.get(member.name), labelText(member));
  if (point.dataset.status !== member.status) {
    point.dataset.status = member.status;
    point.querySelector('.sign')?.remove();
    point.append(sign(member.status));
    if (member.status === 'failed') {
      moveToFront(point);
    }
    point.setAttribute('aria-label', `${member.name}, ${member.status}`);
  }
  return point;
}

const labelText = ({name, size, failed}) => name + (size ? ` (${size}${failed ? `, ${failed} failed` : ''})` : '');

function moveToFront(point) {
  const focused = document.activeElement === point;
  point.parentNode.append(point);
  if (focused) {
    point.focus();
  }
}

/** Labels members whose label hides no point; that of a failed one may hide members that are alive. No label hides another. */
function showLabels(positions) {
  const boxes = [];
  const show = (member, i) => {
    const halfWidth = (CHARACTER_WIDTH * labelText(member).length) / 2;
    const [x, y] = positions[i];
    const inside = Math.max(halfWidth, Math.min(x, width - halfWidth));
    const box = {x: inside, y: y + radius(member) + POINT_SIZE / 2 + 2, halfWidth};
    const hides = (other) =>
      Math.abs(box.x - other.x) < halfWidth + other.halfWidth && Math.abs(box.y - other.y) < POINT_SIZE;
    const isFree =
      !faint.has(member) &&
      !boxes.some(hides) &&
      !positions.some(
        ([px, py], other) =>
          (member.status !== 'failed' || placed[other].status === 'failed') && hides({x: px, y: py, halfWidth: POINT_SIZE / 2}),
      );
    const label = labels.get(member.name);
    move(label, [box.x, box.y]);
    label.classList.toggle('free', isFree);
    if (isFree) {
      boxes.push(box);
    }
  };
  placed.forEach((member, i) => member.status === 'failed' && show(member, i));
  placed.forEach((member, i) => member.status !== 'failed' && show(member, i));
}

/** A line of a round length, as on a map. */
function showScale(factor) {
  scale.toggleAttribute('hidden', factor === 0);
  if (factor > 0) {
    const longest = SCALE_WIDTH / factor;
    const power = 10 ** Math.floor(Math.log10(longest));
    const seconds = [5, 2, 1].map((digit) => digit * power).find((length) => length <= longest);
    const y = height - 8;
    scale.querySelector('path').setAttribute('d', `M1 ${y - 5}v5h${seconds * factor}v-5`);
    scale.querySelector('text').setAttribute('x', seconds * factor + 8);
    scale.querySelector('text').setAttribute('y', y);
    setText(scale.querySelector('text'), `${duration(seconds)} round trip`);
  }
}

/** Empty if there is none. */
export function duration(seconds) {
  if (seconds === undefined) {
    return '';
  }
  const millis = seconds * 1000;
  return millis < 0.1 ? `${Number((millis * 1000).toPrecision(2))} µs` : `${Number(millis.toPrecision(2))} ms`;
}

/** Shows the details of a member. */
export function select(name) {
  selected = name;
  showDetails();
}

function showDetails() {
  const member = members.find(({name}) => name === selected) ?? placed.find(({name}) => name === selected);
  points.forEach((point, name) => {
    point.classList.toggle('selected', name === selected);
    labels.get(name).classList.toggle('selected', name === selected);
  });
  setText(details, member ? describe(member) : hint);
}

const FAILURE_CAUSES = {
  hung: ', its process does not respond',
  crashed: ', its process has ended',
  unreachable: ', its machine does not respond',
};

function describe(member) {
  if (member.size) {
    return `${member.name}: ${member.size} members${member.failed ? `, ${member.failed} failed` : ''}. Click to see them.`;
  }
  const [next] = nearest(member, members, 1);
  const trip = next && `${duration(next.seconds)} to ${next.name}, the nearest`;
  const since = statusSince(member);
  const cause = FAILURE_CAUSES[member.failureCause] ?? '';
  const status = `${member.name}: ${member.status}${since ? ` since ${timeText(since)}` : ''}${cause}`;
  const version = member.protocol && `protocol ${member.protocol.version}`;
  return [status, oftenFailed(member.name), member.addr, version, ...tagTexts(member), trip].filter(Boolean).join(' · ');
}

const STEPS = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1};

picture.addEventListener('keydown', (event) => {
  const step = STEPS[event.key];
  const names = placed.filter((member) => !faint.has(member)).map((member) => member.name);
  if (event.key === 'Enter') {
    document.activeElement.dispatchEvent(new MouseEvent('click', {bubbles: true}));
  }
  if (step && names.length) {
    event.preventDefault();
    const next = (names.indexOf(selected) + step + names.length) % names.length;
    points.get(names[next]).focus();
  }
});

new ResizeObserver(([{contentRect}]) => {
  ({width, height} = contentRect);
  draw();
}).observe(picture);
