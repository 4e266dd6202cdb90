import {html} from './dom.js';

const button = document.querySelector('#compare');
const list = document.querySelector('#comparison');

/** Not by itself: every member is asked for all that it knows. */
button.addEventListener('click', async () => {
  button.disabled = true;
  show('Asking all members. A difference has to last for 20 s.');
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
