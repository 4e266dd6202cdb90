import {explain} from './diagnosis.js';
import {html, namesText, signInText, timeElement} from './dom.js';
import {arePoliciesKnown, healingsOf, isNode, policiesOf, problemsOf, selectorText} from './kubernetes.js';

/** More cannot be read at a glance. */
const MAX_NODES = 20;

const section = document.querySelector('#healing');
const summaries = section.querySelector('#policies');
const cards = section.querySelector('#nodes');
const unlisted = section.querySelector('#unlisted');
const past = section.querySelector('details');

const OUTCOMES = {
  Recovered: 'is back',
  NodeGone: 'is gone: its Node was deleted',
  Released: 'is no longer covered by the policy',
};

let shown;

/** What the operator does about failed nodes, and why it does nothing. Hidden if no policy is about this cluster, and none failed. */
export function showHealing({kubernetes, members}, failed) {
  const policies = policiesOf(kubernetes);
  section.hidden = policies.length === 0 && !(failed.length > 0 && arePoliciesKnown(kubernetes));
  if (section.hidden) {
    return;
  }
  const nodes = policies.flatMap((policy) =>
    explain(policy, healingsOf(policy, kubernetes).filter(({status}) => !status?.outcome), members)
      .map((node) => (policies.length > 1 ? {...node, policy: policy.metadata.name} : node)));
  const listed = new Set(nodes.map(({name}) => name));
  const newest = {
    policies: policies.map((policy) => ({
      name: policy.metadata.name,
      observes: policy.spec.mode !== 'Enforce',
      numbers: numbers(policy),
      problems: problemsOf(policy),
    })),
    nodes: nodes.slice(0, MAX_NODES),
    more: nodes.length - MAX_NODES,
    unlisted: unlistedText(failed.filter(({name}) => !listed.has(name)), policies, kubernetes),
    past: policies
      .flatMap((policy) => healingsOf(policy, kubernetes))
      .filter(({status}) => status?.outcome)
      .map(({spec, status: {outcome, completionTime}}) => ({node: spec.node.name, outcome, completionTime}))
      .sort((a, b) => Date.parse(b.completionTime) - Date.parse(a.completionTime)),
  };
  // Only if need be: it would end the user's selection of text.
  if (JSON.stringify(newest) !== shown) {
    shown = JSON.stringify(newest);
    draw(newest);
  }
}

function numbers({spec: {limits = {}, nodeSelector}, status}) {
  if (!status?.nodes) {
    return 'the operator does not watch its nodes yet';
  }
  const {selected, unhealthy, limit} = status.nodes;
  return [
    `unhealthy nodes: ${unhealthy} of ${selected}, limit ${limit}`,
    selectorText(nodeSelector) && `Node labels: ${selectorText(nodeSelector)}`,
    limits.maxUnhealthyPerZone && `limit in a zone: ${limits.maxUnhealthyPerZone}`,
    limits.maxStartsPerMinute && `new healings per minute: limit ${limits.maxStartsPerMinute}`,
    limits.cooldown && `pause before a node is healed again: ${limits.cooldown}`,
  ].filter(Boolean).join(' · ');
}

/** Why failed members are in no policy's status. */
function unlistedText(failed, policies, kubernetes) {
  const reason = (member) => {
    if (!isNode(member, kubernetes)) {
      return 'Not healed, because outside this Kubernetes cluster';
    }
    if (policies.length === 0) {
      return 'Not healed, because there is no healing policy for this cluster';
    }
    return policies.every(({spec}) => selectorText(spec.nodeSelector))
      ? 'Failed, and either selected by no policy or not in its status yet'
      : 'Failed, but not in the status of its policy yet, which lists at most 20 nodes';
  };
  const groups = Map.groupBy(failed, reason);
  return [...groups].map(([why, group]) => `${why}: ${namesText(group.map(({name}) => name))}.`).join(' ');
}

function draw({policies, nodes, more, unlisted: text, past: healings}) {
  summaries.replaceChildren(...policies.flatMap(({name, observes, numbers, problems}) => [
    html('p', {}, 'Policy ', html('strong', {}, name), observes ? ' (mode Observe: nothing is done)' : '', ` · ${numbers}`),
    ...problems.map((problem) => html('p', {class: 'problem'}, problem)),
  ]));
  cards.replaceChildren(...nodes.map(card), ...(more > 0 ? [html('li', {}, `and ${more} more nodes`)] : []));
  unlisted.textContent = text;
  past.hidden = healings.length === 0;
  past.querySelector('summary').textContent = `Past healings (${healings.length})`;
  past.querySelector('ol').replaceChildren(...healings.map(({node, completionTime, outcome}) =>
    html('li', {}, timeElement(completionTime), ' ', `${node} ${OUTCOMES[outcome] ?? outcome}`)));
}

function card({name, status, summary, policy, lines}) {
  return html(
    'li',
    {'data-member': name, 'data-status': status},
    html(
      'p',
      {},
      signInText(status),
      ' ',
      html('strong', {role: 'button', tabindex: 0}, name),
      ` ${summary}`,
      policy ? ` (policy ${policy})` : '',
    ),
    html('ol', {}, ...lines.map(({time, text, state}) =>
      html('li', state ? {'data-state': state} : {}, ...(time ? [timeElement(time), ' '] : []), html('span', {}, text)))),
  );
}
