import {kubectl} from './commands.js';
import {commandElement, html, timeText} from './dom.js';
import {problemsOf, thisCluster} from './kubernetes.js';

const section = document.querySelector('#clusters');
const list = section.querySelector('ul');

let shown;

/** All SerfClusters, if there are others or this one has a problem. */
export function showClusters(kubernetes) {
  if (kubernetes === shown) {
    return;
  }
  shown = kubernetes;
  const {clusters, problems} = kubernetes ?? {clusters: [], problems: []};
  section.hidden = clusters.length < 2 && problems.length === 0 && clusters.every((cluster) => problemsOf(cluster).length === 0);
  list.replaceChildren(
    ...clusters.map((cluster) => item(cluster, cluster === thisCluster(kubernetes))),
    ...problems.map(({resource, since, reason}) =>
      html('li', {class: 'problem'}, `${resource} cannot be read (since ${timeText(since)}): ${reason}`)),
  );
}

function item(cluster, isThis) {
  const {metadata, status} = cluster;
  const {alive, failed} = status?.members ?? {};
  return html(
    'li',
    {},
    html('strong', {}, `${metadata.namespace}/${metadata.name}`),
    isThis ? ' (this one): ' : ': ',
    status?.members ? `${alive} alive, ${failed} failed` : 'no status yet',
    ...problemsOf(cluster).map((problem) => html('p', {class: 'problem'}, problem)),
    ...(isThis ? [] : [' ', commandElement(`${kubectl(metadata)} ui`)]),
  );
}
