import {html, timeText} from './dom.js';
import {statusSince} from './transitions.js';
import {keepInUrl, readFromUrl} from './url.js';

// The columns of the table beside name and status: the user chooses them. That of a tag is called like its filter, such as `zone=`.

const COLUMNS = new Map([
  ['since', {title: 'Since', texts: (member) => [statusSince(member)].filter(Boolean).map(timeText)}],
  ['address', {title: 'Address', texts: (member) => [member.addr]}],
  ['protocol', {title: 'Protocol', texts: ({protocol}) => (protocol ? [String(protocol.version)] : [])}],
  ['tags', {title: 'All tags', texts: tagTexts}],
]);
const DEFAULT = ['since', 'address', 'tags'];

/** More would not fit, and may come from a member that misbehaves. */
const MAX_TAGS = 50;

const choice = document.querySelector('#columns');

/** In the order of the table. */
let chosen = readFromUrl('column');
if (chosen.length === 0) {
  chosen = DEFAULT;
}

/** Each has an `id`, a `title`, and `texts` of a member. */
export function chosenColumns() {
  return chosen.filter(isColumn).map((id) => ({id, ...(COLUMNS.get(id) ?? tagColumn(id))}));
}

const isColumn = (id) => COLUMNS.has(id) || id.endsWith('=');

function tagColumn(id) {
  const key = id.slice(0, -1);
  return {title: key, texts: ({tags}) => (Object.hasOwn(tags, key) ? [tags[key]] : [])};
}

export function tagTexts(member) {
  return Object.entries(member.tags).map(([key, value]) => `${key}=${value}`);
}

/** Lets the user choose, also from the tags of these members. */
export function offerColumns(members) {
  const tags = new Set(members.flatMap((member) => Object.keys(member.tags)));
  const ids = new Set([...COLUMNS.keys(), ...chosen.filter(isColumn), ...[...tags].sort().slice(0, MAX_TAGS).map((key) => `${key}=`)]);
  choice.querySelector('fieldset').replaceChildren(...Array.from(ids, (id) => {
    const box = html('input', {type: 'checkbox', value: id});
    box.checked = chosen.includes(id);
    return html('label', {}, box, ' ', (COLUMNS.get(id) ?? tagColumn(id)).title);
  }));
}

/** @param changed is called after the user has chosen others */
export function onColumnsChosen(changed) {
  choice.addEventListener('change', () => {
    chosen = [...choice.querySelectorAll(':checked')].map((box) => box.value);
    // An empty one says that the user wants none.
    keepInUrl('column', chosen.length ? chosen : ['']);
    changed();
  });
}
