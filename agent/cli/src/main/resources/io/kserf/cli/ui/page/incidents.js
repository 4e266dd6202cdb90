import {namesText, numberText} from './dom.js';
import {changesSinceOutage, lastOutage, statusSince} from './history.js';
import {arePoliciesKnown, conditionOf, healingsOf, isNode, policiesOf} from './kubernetes.js';
import {stepEntries} from './steps.js';
import {parseTime} from './time.js';

// Combines members, events and SerfHealings into incidents. An incident has:
//   key, title, place  what is affected, and where
//   status             the status of its members
//   state, since       what is wrong, and since when, if that is known
//   action, next       what is being done, and the entry of the step that comes next
//   entries            its timeline: each entry has a text, and may have a time, a detail, and a status or the state of a step

/** What prevents the healing of a node that is down, by `blockedBy`. */
const BLOCKERS = {
  Paused: 'healing is paused',
  Exempt: 'another tool has marked the node',
  Storm: 'too many nodes are unhealthy',
  ZoneLimit: 'too many nodes in the zone are unhealthy',
  ControlPlane: 'another control plane node is being healed',
  StartRate: 'too many healings started within a minute',
  DegradedLimit: 'too many degraded nodes were healed',
  Cooldown: 'the node was healed or blocked recently',
  Observing: 'the policy is now in Observe mode',
};

/** Why a node is not healed although nothing blocks its healing, by `diagnosis`. */
const DIAGNOSES = {
  Unreachable: 'the member has not failed yet',
  Unconfirmed: 'the failure is not confirmed yet',
  Rebooting: 'the node may be rebooting',
  AgentDown: 'only the agent has failed',
  Partitioned: 'some agents still reach the node',
  Degraded: 'no step for a degraded node is due',
  NodeDown: 'the policy has no steps',
  InsufficientData: 'the operator has too little data',
};

const OUTCOMES = {Recovered: 'recovered', NodeGone: 'Node deleted', Released: 'no longer covered by the policy'};

export const FAILURE_CAUSES = {
  hung: 'The process does not respond.',
  crashed: 'The process has exited, but the machine responds.',
  unreachable: 'The machine does not respond.',
};

const CHANGES = {unreachable: 'unreachable', failed: 'declared failed', left: 'left the cluster', alive: 'alive again'};
const STATES = {failed: 'failed', unreachable: 'unreachable', alive: 'alive', leaving: 'leaving', left: 'out of the cluster'};

/** This many members with the same zone, status and action are one incident. */
const MIN_GROUP = 3;

/** Times that differ by less than this describe the same moment, as seen by different observers. */
const SAME_MOMENT = 5000;

/**
 * The open incidents. The largest come first, then those with a healing, then the newest.
 *
 * @param unhealthy the members that are failed or unreachable
 */
export function openIncidents({members, kubernetes}, unhealthy, zones) {
  const policies = policiesOf(kubernetes);
  const healings = new Map(healingsOf(kubernetes).filter(({status}) => !status?.outcome).map((healing) => [healing.spec.node.name, healing]));
  const pending = new Map(policies.flatMap(({status}) => status?.pendingNodes ?? []).map((node) => [node.node, node]));
  const marked = new Map(policies.flatMap(({spec, status}) => (status?.notReadyNodes ?? []).map((name) => [name, spec.mode])));
  const names = new Set([...unhealthy.map(({name}) => name), ...healings.keys(), ...pending.keys(), ...marked.keys()]);
  const nodes = Array.from(names, (name) => {
    const member = members.get(name) ?? {name, status: 'none', tags: {}};
    const node = {member, zone: zones.of(member), healing: healings.get(name), pending: pending.get(name), markedIn: marked.get(name)};
    return {...node, action: node.healing ? undefined : inactionText(node, policies, kubernetes)};
  });
  const groups = Map.groupBy(nodes, ({member, zone, healing, action}) => healing ?? [zone?.title, member.status, action].join());
  return [...groups.values()]
    .flatMap((group) => (group.length >= MIN_GROUP ? [groupIncident(group)] : group.map(nodeIncident)))
    .sort((a, b) => b.size - a.size || b.isHealing - a.isHealing || (b.since ?? 0) - (a.since ?? 0));
}

/** The finished healings, newest first. */
export function pastIncidents(kubernetes) {
  return healingsOf(kubernetes)
    .filter(({status}) => status?.outcome)
    .map((healing) => {
      const {name} = healing.spec.node;
      const end = {time: parseTime(healing.status.completionTime), text: OUTCOMES[healing.status.outcome] ?? healing.status.outcome};
      const changes = changesSinceFailure(healing).filter(({time}) => time <= end.time).map(changeEntry);
      const entries = inOrder([...changes, ...healingEntries(healing, changes).filter(({time}) => time), end]);
      return {key: healing.metadata.name, title: name, status: 'none', state: end.text, end: end.time, entries};
    })
    .sort((a, b) => b.end - a.end);
}

/** Why a node has no healing. The text is empty if the page cannot tell. */
function inactionText({member, pending, markedIn}, policies, kubernetes) {
  if (member.status !== 'failed' && markedIn === 'Enforce' && !pending?.blockedBy) {
    return 'pods marked not ready';
  }
  if (pending) {
    return `not healed: ${BLOCKERS[pending.blockedBy] ?? DIAGNOSES[pending.diagnosis] ?? pending.diagnosis}`;
  }
  if (member.status !== 'failed' || !arePoliciesKnown(kubernetes)) {
    return '';
  }
  if (!isNode(member, kubernetes)) {
    return 'not healed: outside this Kubernetes cluster';
  }
  if (policies.length === 0) {
    return 'not healed: the cluster has no healing policy';
  }
  // A policy lists only 20 pending nodes, but a storm blocks all of its nodes.
  const isStorm = policies.every((policy) => conditionOf(policy, 'StormActive')?.status === 'True');
  return isStorm ? `not healed: ${BLOCKERS.Storm}` : 'not reported by any healing policy yet';
}

const changesSinceFailure = ({spec}) => changesSinceOutage(spec.node.name, parseTime(spec.failureTime));

const changeEntry = ({status, time}) => ({time, status, text: CHANGES[status]});

function nodeIncident({member, zone, healing, pending, markedIn, action}) {
  const {name, status} = member;
  const since = statusSince(member);
  // The page's agent may lag behind the operator, or may run on the failed node itself.
  const isStale = status === 'alive' && !healing && Boolean(pending);
  const isDegraded = [healing?.status?.diagnosis, pending?.diagnosis].includes('Degraded');
  const outage = healing ? changesSinceFailure(healing) : lastOutage(name);
  // The events may not reach back to the member's last change.
  const changes = (outage.at(-1)?.status === status ? outage : [{status, time: since}].filter(() => status in CHANGES && status !== 'alive'))
    .map(changeEntry)
    // The evidence of a healing is newer than the cause that gossip gave for the failure.
    .map((entry) => (entry.status === 'failed' && entry.time === since && !healing ? {...entry, detail: FAILURE_CAUSES[member.failureCause]} : entry));
  const entries = inOrder([
    ...changes.filter(({time}) => time || !healing),
    ...(healing ? healingEntries(healing, changes) : diagnosisEntries(pending)),
  ]);
  return {
    key: name,
    title: name,
    place: zone?.title,
    size: 1,
    status: status === 'alive' && (isDegraded || isStale) ? 'warning' : status,
    state: isDegraded ? 'degraded' : isStale ? 'suspected by the operator' : STATES[status] ?? 'not a member',
    since: isStale || isDegraded ? undefined : since ?? (status === 'failed' ? parseTime(healing?.spec.failureTime) : undefined),
    isHealing: Boolean(healing),
    ...(healing ? progressOf(healing) : {action}),
    entries,
    note: markedIn && `Its pods ${markedIn === 'Enforce' ? 'are' : 'would be'} marked not ready.`,
  };
}

function groupIncident(nodes) {
  const [{member: {status}, zone, action}] = nodes;
  const count = numberText(nodes.length);
  const times = nodes.map(({member}) => statusSince(member)).filter(Boolean).sort((a, b) => a - b);
  const isWholeZone = zone?.size === nodes.length;
  const change = CHANGES[status] ?? 'reported';
  const detail = times.length > 0 && times.length < nodes.length ? `Times are known for ${numberText(times.length)} of ${count} members.` : undefined;
  const marked = nodes.filter(({markedIn}) => markedIn === 'Enforce').length;
  return {
    key: [zone?.title, status, action].join(),
    title: isWholeZone ? `All ${count} members` : `${count} members`,
    place: zone?.title,
    size: nodes.length,
    status,
    state: STATES[status] ?? 'not in the cluster',
    since: times.at(-1),
    isLowerBound: Boolean(detail) || times.at(-1) - times[0] > 60_000,
    isHealing: false,
    action,
    entries: inOrder([
      ...(times.length > 1 ? [{time: times[0], status, text: `first ${detail ? 'known ' : ''}member ${change}`}] : []),
      {time: times.at(-1), status, text: times.length > 1 ? `last member ${change}` : change, detail},
      ...diagnosisEntries(nodes.find(({pending}) => pending)?.pending),
    ]),
    note: `Members: ${namesText(nodes.map(({member}) => member.name))}.${marked ? ` The pods of ${marked} of them are marked not ready.` : ''}`,
  };
}

function diagnosisEntries(pending) {
  const text = pending?.blockedBy ? 'healing blocked' : DIAGNOSES[pending?.diagnosis] ?? pending?.diagnosis;
  return pending ? [{time: parseTime(pending.lastTransitionTime), status: 'warning', text, detail: pending.message}] : [];
}

function healingEntries(healing, changes) {
  const {lastHeartbeatTime, failureTime, startTime, evidence} = healing.spec;
  const isDegraded = healing.spec.diagnosis === 'Degraded';
  const isShown = isDegraded || changes.some(({time}) => Math.abs(time - parseTime(failureTime)) < SAME_MOMENT);
  // These reasons have a message that says more than the steps do.
  const ready = conditionOf(healing, 'Ready');
  const isWaiting = ready?.status === 'False' && !['Running', 'Undoing'].includes(ready.reason);
  // The remaining steps do not run once the node is back.
  const steps = stepEntries(healing).filter(({state}) => state !== 'Pending' || !['Recovering', 'Undoing'].includes(ready?.reason));
  const next = steps.find(({state}) => state === 'Pending');
  const waits = isWaiting && !(ready.reason === 'Waiting' && next?.due > Date.now());
  return [
    ...(lastHeartbeatTime ? [{time: parseTime(lastHeartbeatTime), status: 'alive', text: 'last heartbeat of its kubelet'}] : []),
    ...(isShown ? [] : [{time: parseTime(failureTime), status: 'failed', text: 'no sign of life'}]),
    {time: parseTime(startTime), status: 'failed', text: isDegraded ? 'confirmed degraded' : 'confirmed down', detail: evidence},
    ...(waits ? [{status: 'warning', text: ready.message}] : []),
    ...steps,
  ];
}

function progressOf(healing) {
  const {spec, status = {}} = healing;
  const reason = conditionOf(healing, 'Ready')?.reason;
  if (spec.mode !== 'Enforce') {
    return {action: 'nothing is done: the policy only observes'};
  }
  if (reason === 'Undoing') {
    return {action: 'the steps are being undone'};
  }
  const steps = stepEntries(healing);
  const started = steps.filter(({state}) => state && state !== 'Pending');
  const texts = started.filter(({state}, i) => state === 'Failed' || i === 0 || i >= started.length - 2).map(({summary}) => summary);
  if (reason === 'Recovering') {
    return {action: [texts.join(', '), 'the steps are undone once the node is stable'].filter(Boolean).join('; ')};
  }
  const blocker = BLOCKERS[status.blockedBy] ?? (['NodeDown', 'Degraded'].includes(status.diagnosis) ? undefined : DIAGNOSES[status.diagnosis]);
  return blocker
    ? {action: [...texts, `waiting: ${blocker}`].join(', ')}
    : {action: texts.join(', ') || 'healing has started', next: steps.find(({state}) => state === 'Pending')};
}

/** A change with an unknown time stays first, and steps that have not started stay last. */
function inOrder(entries) {
  const rank = ({time, status}) => time ?? (status in CHANGES ? 0 : Number.MAX_SAFE_INTEGER);
  return entries.toSorted((a, b) => rank(a) - rank(b));
}
