import {html} from './dom.js';

const button = document.querySelector('#compare');
const list = document.querySelector('#comparison');

/** The comparison runs only on request, because it fetches the full state of every member. */
button.addEventListener('click', async () => {
  button.disabled = true;
  show('Querying all members. Differences shorter than 20 s are ignored.');
  try {
    const answer = await fetch('api/comparison');
    show(await answer.text());
  } catch {
    show('The server of this page does not answer.');
  }
  button.disabled = false;
});

function show(text) {
  list.replaceChildren(...text.trimEnd().split('\n').map((line) => html('li', {}, line)));
}
