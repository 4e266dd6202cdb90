import {commandElement, html} from './dom.js';
import {flappingText, statusSince} from './history.js';
import {FAILURE_CAUSES} from './incidents.js';
import {arePoliciesKnown, isNode, policiesOf, selectorText} from './kubernetes.js';
import {planText} from './steps.js';
import {timeText} from './time.js';
import {nearest, tripText} from './trips.js';

// The details of one member, which open below its row.

const DEFAULT_AGENT = '127.0.0.1:7373';

/** Returns the data for `detailsElement`. */
export function describe(member, state) {
  const {name, status, addr, protocol, failureCause, tags} = member;
  const since = statusSince(member);
  const [neighbor] = nearest(member, [...state.members.values()], 1);
  return {
    status: [status + (since ? ` since ${timeText(since)}` : ''), flappingText(name), FAILURE_CAUSES[failureCause]].filter(Boolean).join(' · '),
    address: addr + (protocol ? ` · protocol ${protocol.version}` : ''),
    neighbor: neighbor && `${neighbor.name}, ${tripText(neighbor.seconds)}`,
    tags: Object.entries(tags).map(([key, value]) => `${key}=${value}`),
    plan: status === 'alive' && isNode(member, state.kubernetes) && healingPlan(state.kubernetes),
    commands: commandsFor(member, state),
  };
}

export function detailsElement({status, address, neighbor, tags, plan, commands}) {
  const field = (title, attributes, ...content) => (content.some(Boolean) ? [html('dt', {}, title), html('dd', attributes, ...content)] : []);
  return html(
    'dl',
    {},
    ...field('Status', {}, status),
    ...field('Address', {}, address),
    ...field('Nearest', {}, neighbor),
    ...field('Tags', {}, ...tags.map((tag) => html('button', {class: 'chip', 'data-choice': tag, 'data-key': tag}, tag))),
    ...field('If it goes down', {id: 'plan'}, plan),
    ...field('Commands', {id: 'commands'}, ...commands.map(([command, purpose]) => html('p', {}, commandElement(command), ` ${purpose}`))),
  );
}

function healingPlan(kubernetes) {
  const plans = policiesOf(kubernetes).map(({metadata, spec}) => {
    const labels = selectorText(spec.nodeSelector);
    return `Policy ${metadata.name}${labels && `, if the Node matches ${labels}`}${spec.mode === 'Enforce' ? '' : ', only observed'}: ${planText(spec)}.`;
  });
  return plans.join(' ') || (arePoliciesKnown(kubernetes) && 'Nothing is done, because the cluster has no healing policy.');
}

function commandsFor(member, {agent, kubernetes}) {
  const {name, status} = member;
  // A spectator has no agent to send commands to, and a terminal could interpret a control character as a key.
  if (!agent || /\p{C}/u.test(name)) {
    return [];
  }
  // An agent that only the API server can reach is named after its node.
  const kserf = (command) => (kubernetes && !agent.includes(':')
    ? `${kubectl(kubernetes)} ${command}`
    : `kserf ${command}${agent === DEFAULT_AGENT ? '' : ` -rpc-addr=${quoted(agent)}`}`);
  const argument = (name.startsWith('-') ? ' -- ' : ' ') + quoted(name);
  const diagnose = [
    ...(isNode(member, kubernetes) ? [[`kubectl describe node${argument}`, 'shows what Kubernetes knows about the node']] : []),
    [kserf('reachability'), 'shows which members respond'],
  ];
  return {
    alive: [[kserf('rtt') + argument, 'estimates the round-trip time from the agent']],
    unreachable: diagnose,
    failed: [...diagnose, [kserf('force-leave') + argument, 'marks the member as left, if it will not come back']],
    left: [[kserf('force-leave -prune') + argument, 'removes the member from the list']],
  }[status] ?? [];
}

/** The start of the commands for a SerfCluster. */
export function kubectl({namespace, name}) {
  return `kubectl kserf -n ${quoted(namespace)} -serfcluster=${quoted(name)}`;
}

/** Quotes a word for a shell, because names come from the network. */
function quoted(word) {
  return /^[\w.:/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
