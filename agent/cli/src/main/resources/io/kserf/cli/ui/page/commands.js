import {commandElement, html} from './dom.js';
import {isNode} from './kubernetes.js';

const DEFAULT_AGENT = '127.0.0.1:7373';

const list = document.querySelector('#commands');
let shown;

/**
 * What can be done about a member, or about all with a status, as commands; a click selects one to copy it.
 *
 * @param subject has a status, and a name if it is a member
 */
export function showCommands(subject, {agent, kubernetes}) {
  const address = agent === DEFAULT_AGENT ? '' : ` -rpc-addr=${quoted(agent)}`;
  // An agent that only the API server reaches is called by its node.
  const isByNode = kubernetes && !agent.includes(':');
  const kserf = (command, argument = '') =>
    (isByNode ? `${kubectl(kubernetes)} ${command}` : `kserf ${command}${address}`) + argument;
  const commands = subject.name ? commandsForMember(subject, kserf, isNode(subject, kubernetes)) : commandsForStatus(subject.status, kserf);
  // Only if need be: it would end the user's selection of text.
  if (JSON.stringify(commands) !== shown) {
    shown = JSON.stringify(commands);
    list.replaceChildren(...commands.map(([command, purpose]) => html('li', {}, commandElement(command), ` ${purpose}`)));
  }
}

/** The beginning of the commands for a SerfCluster. */
export function kubectl({namespace, name}) {
  return `kubectl kserf -n ${quoted(namespace)} -serfcluster=${quoted(name)}`;
}

function commandsForStatus(status, kserf) {
  return status === 'failed' ? [reachability(kserf), [kserf('members -status=failed'), 'lists them']] : [];
}

const reachability = (kserf) => [kserf('reachability'), 'shows which members answer'];

function commandsForMember({name, status}, kserf, isOnNode) {
  // A terminal could take a control character for a key.
  if (/\p{C}/u.test(name)) {
    return [];
  }
  const argument = (name.startsWith('-') ? ' -- ' : ' ') + quoted(name);
  return {
    alive: [[kserf('rtt', argument), `estimates the round trip from the agent to ${name}`]],
    failed: [
      ...(isOnNode ? [[`kubectl describe node${argument}`, 'shows what Kubernetes knows about the node']] : []),
      reachability(kserf),
      [kserf('force-leave', argument), `if ${name} will not come back`],
    ],
    left: [[kserf('force-leave -prune', argument), `removes ${name} from the list`]],
  }[status] ?? [];
}

/** For a shell: names come from the network. */
function quoted(word) {
  return /^[\w.:/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
