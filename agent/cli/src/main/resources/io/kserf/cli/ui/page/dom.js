// Names, tags and payloads come from the network. These functions insert them into the page only as text.

/** Attributes that are undefined, and children that are empty or false, are omitted. */
export function html(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) {
      element.setAttribute(name, value);
    }
  }
  element.append(...children.filter(Boolean));
  return element;
}

/** Leaves equal text alone, so that a selection is kept and screen readers do not repeat the text. */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/** The JSON of the item from which each element was drawn. */
const drawnFrom = new WeakMap();

/**
 * Gives the container one child for each item, and draws only the items that have changed. A redrawn element keeps its focus and
 * stays open or closed if it has a `data-key`.
 *
 * @param items plain data, from which alone `draw` creates an element
 */
export function render(container, items, draw) {
  const existing = new Map(Array.from(container.children, (child) => [drawnFrom.get(child), child]));
  const focused = container.contains(document.activeElement) && document.activeElement.dataset.key;
  const children = items.map((item) => {
    const json = JSON.stringify(item);
    const child = existing.get(json) ?? draw(item);
    existing.delete(json);
    drawnFrom.set(child, json);
    return child;
  });
  const kept = new Set(children);
  [...container.children].filter((child) => !kept.has(child)).forEach((child) => child.remove());
  let next = container.firstElementChild;
  for (const child of children) {
    if (child === next) {
      next = next.nextElementSibling;
    } else {
      container.insertBefore(child, next);
    }
  }
  if (focused && !container.contains(document.activeElement)) {
    container.querySelector(`[data-key="${CSS.escape(focused)}"]`)?.focus({preventScroll: true});
  }
}

/** By key: whether the user has opened or closed a disclosure. */
const opened = new Map();

export function disclosure({key, open, ...attributes}, summary, ...children) {
  const head = html('summary', {'data-key': key}, ...summary);
  const details = html('details', attributes, head, ...children);
  details.open = opened.get(key) ?? open;
  head.addEventListener('click', () => opened.set(key, !details.open));
  return details;
}

/** Text that is preceded by the sign of a status. */
export function withSign(status, ...children) {
  return html('span', {class: 'sign', 'data-status': status}, ...children);
}

/** A command that selects itself when it is clicked or focused, so that it can be copied. */
export function commandElement(command) {
  const element = html('code', {tabindex: 0}, command);
  element.addEventListener('focus', () => getSelection().selectAllChildren(element));
  return element;
}

const MAX_NAMES = 3;

/** The first names, and the number of the others. */
export function namesText(names) {
  const others = names.length - MAX_NAMES;
  return names.slice(0, MAX_NAMES).join(', ') + (others > 0 ? ` and ${numberText(others)} more` : '');
}

export const numberText = new Intl.NumberFormat('en').format;

export const capitalize = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Turns a CamelCase reason into lowercase words. */
export const words = (reason) => reason.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();

/** Drops the prefix of a key such as topology.kubernetes.io/zone. */
export const shortKey = (key) => key.replace(/.*\//, '');
