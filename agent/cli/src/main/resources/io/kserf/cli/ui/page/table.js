import {describe, detailsElement} from './details.js';
import {html, numberText, render, setText, shortKey, withSign} from './dom.js';
import {flappingText, statusSince} from './history.js';
import {timeText} from './time.js';

/** A browser would need seconds to lay out thousands of rows. */
const MAX_ROWS = 100;

const body = document.querySelector('#members tbody');
const more = document.querySelector('#more');

/** @param selected the member whose details are open, which is listed even if the filter or the limit would omit it */
export function showTable(members, selected, state) {
  const listed = members.slice(0, MAX_ROWS);
  if (selected && !listed.includes(selected)) {
    listed.unshift(selected);
  }
  const rows = listed.flatMap((member) => {
    const {name, status, addr, tags} = member;
    const row = {name, status, addr, tags, since: statusSince(member), flapping: flappingText(name), open: member === selected};
    return row.open ? [row, {details: describe(member, state)}] : [row];
  });
  render(body, rows, (row) => (row.details ? html('tr', {id: 'selected'}, html('td', {colspan: 5}, detailsElement(row.details))) : drawRow(row)));
  more.hidden = members.length <= MAX_ROWS;
  setText(more, `${numberText(members.length - MAX_ROWS)} more members. Use the filter to find them.`);
}

/** The name is not a real button, because the text of a button cannot be selected. */
function drawRow({name, status, addr, tags, since, flapping, open}) {
  return html(
    'tr',
    {'data-member': name, 'data-status': status},
    html('th', {scope: 'row', title: name}, html('span', {role: 'button', tabindex: 0, 'aria-expanded': open, 'data-key': name}, name)),
    html('td', {}, ' ', withSign(status, status), flapping && html('strong', {class: 'flapping', title: flapping}, ' flapping')),
    html('td', {}, since && timeText(since)),
    html('td', {}, addr),
    html('td', {}, ...Object.entries(tags).map(([key, value]) => html('span', {class: 'chip'}, html('span', {}, `${shortKey(key)}=`), value))),
  );
}

body.addEventListener('keydown', (event) => {
  if (['Enter', ' '].includes(event.key) && event.target.matches('[role=button]')) {
    event.preventDefault();
    event.target.click();
  }
});
