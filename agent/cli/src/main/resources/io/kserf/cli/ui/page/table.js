import {chosenColumns, offerColumns, onColumnsChosen} from './columns.js';
import {html, setText, signInText} from './dom.js';
import {oftenFailed} from './transitions.js';

/** A browser would take seconds for thousands of rows. */
const MAX_ROWS = 200;

const table = document.querySelector('#members table');
const body = table.tBodies[0];
const more = document.querySelector('#more');
const choice = document.querySelector('#columns');

/** By name: the element of a row, its status, and the text of each of its cells. */
const rows = new Map();

let members = [];
let columns = [];

export function showTable(newest) {
  members = newest;
  const shown = members.slice(0, MAX_ROWS).map(row);
  // Only if need be: it would end the user's selection of text.
  if (shown.length !== body.rows.length || shown.some((element, i) => element !== body.rows[i])) {
    body.replaceChildren(...shown);
  }
  more.hidden = members.length <= MAX_ROWS;
  setText(more, `${members.length - MAX_ROWS} more: narrow the filter to see them.`);
}

function row(member) {
  let known = rows.get(member.name);
  if (!known) {
    const cells = columns.map(({id, title}) => html('td', {'data-column': id, 'data-title': title}));
    const name = html('th', {scope: 'row'}, html('span', {role: 'button', tabindex: 0}, member.name));
    known = {element: html('tr', {'data-member': member.name}, name, ...cells), texts: []};
    rows.set(member.name, known);
  }
  columns.forEach(({texts, content = spans}, i) => {
    const newest = texts(member);
    const text = newest.join(' ');
    if (known.texts[i] !== text) {
      known.texts[i] = text;
      known.element.cells[i + 1].replaceChildren(...content(newest));
    }
  });
  if (known.status !== member.status) {
    known.status = member.status;
    known.element.dataset.status = member.status;
  }
  return known.element;
}

const STATUS = {
  id: 'status',
  title: 'Status',
  texts: ({name, status}) => [status, oftenFailed(name)],
  content: ([status, often]) => [signInText(status), ' ', status, ...(often ? [' ', html('strong', {class: 'often'}, often)] : [])],
};

const spans = (texts) => texts.flatMap((text) => [html('span', {}, text), ' ']).slice(0, -1);

function showHead() {
  columns = [STATUS, ...chosenColumns()];
  rows.clear();
  const titles = ['Name', ...columns.map(({title}) => title)];
  table.tHead.rows[0].replaceChildren(...titles.map((title) => html('th', {scope: 'col'}, title)));
}

showHead();
choice.addEventListener('toggle', () => choice.open && offerColumns(members));
onColumnsChosen(() => {
  showHead();
  showTable(members);
});
