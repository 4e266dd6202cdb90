// Names, tags and payloads come from the network: they get into the page only as text, by these functions.

const SVG = 'http://www.w3.org/2000/svg';

export function html(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, value);
  }
  element.append(...children);
  return element;
}

/** Changes the text only if it is another, so that a selection stays, and screen readers say nothing twice. */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/** Selects itself when it is clicked or focused, to be copied. */
export function commandElement(command) {
  const element = html('code', {tabindex: 0}, command);
  element.addEventListener('focus', () => getSelection().selectAllChildren(element));
  return element;
}

const SHAPES = {
  alive: 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0z',
  leaving: 'M-5 0a5 5 0 1 0 10 0z',
  left: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z',
  failed: 'M-4.5-4.5 4.5 4.5M4.5-4.5-4.5 4.5',
};

/** The sign of a status: a shape and a colour, 10 pixels wide, around the origin. */
export function sign(status) {
  return svg('path', {class: 'sign', 'data-status': status, d: SHAPES[status] ?? SHAPES.left});
}

/** The same as a picture within text. */
export function signInText(status) {
  return svg('svg', {class: 'sign-in-text', viewBox: '-7 -7 14 14', 'aria-hidden': 'true'}, sign(status));
}

const TODAY = new Intl.DateTimeFormat(undefined, {timeStyle: 'medium'});
const OTHER_DAY = new Intl.DateTimeFormat(undefined, {month: 'short', day: 'numeric', hour: 'numeric', minute: 'numeric'});

/** The day is left out if it is today. */
export function timeText(iso) {
  const time = new Date(iso);
  return (time.toDateString() === new Date().toDateString() ? TODAY : OTHER_DAY).format(time);
}

export function timeElement(iso) {
  return html('time', {datetime: iso}, timeText(iso));
}

const MAX_NAMES = 3;

/** The first names, and how many others there are. */
export function namesText(names) {
  const others = names.length - MAX_NAMES;
  return names.slice(0, MAX_NAMES).join(', ') + (others > 0 ? ` and ${others} more` : '');
}
