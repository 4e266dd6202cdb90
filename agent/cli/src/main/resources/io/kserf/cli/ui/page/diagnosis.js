import {stepText} from './steps.js';
import {statusSince} from './transitions.js';

// Why a node is healed or not, in words. docs/concepts/healing.md explains the rules.

/** What prevents the healing of a node that is down, by `blockedBy`. */
const BLOCKERS = {
  Paused: 'healing is paused',
  Exempt: 'another tool takes care of it',
  Storm: 'too many nodes are unhealthy',
  ZoneLimit: 'too many nodes of its zone are unhealthy',
  ControlPlane: 'another control plane node is being healed',
  StartRate: 'too many healings began within a minute',
  Cooldown: 'it was healed a short while ago',
  Observing: 'the policy is now in Observe mode',
};

/** Why a failed member does not mean that its node is down, by `diagnosis`. */
const DIAGNOSES = {
  Unconfirmed: 'not all evidence says that it is down',
  Rebooting: 'it may be rebooting',
  AgentDown: 'only its agent has failed',
  Partitioned: 'some agents still reach it',
  NodeDown: 'the policy has no steps',
  InsufficientData: 'the operator cannot tell whether it is down',
};

/** The state of a SerfHealing, by the reason of its condition Ready. */
const PROGRESS = {
  Healed: 'is down, and all steps are done',
  StepsFailed: 'is down, and not all steps succeeded',
  Observed: 'is down, but nothing is done: the policy only observes',
  Recovering: 'is back',
  Undoing: 'is being released: the steps are being undone',
};

/**
 * The nodes that a policy heals or lists in its status, as texts.
 *
 * @param healings the policy's SerfHealings that have not ended
 * @return a list with the `name` of the node, the `status` of its member, a `summary`, and `lines` that each have a `text`, and a
 *     `time` and the `state` of a step if there is one
 */
export function explain({spec, status = {}}, healings, members) {
  const {pendingNodes = [], notReadyNodes = []} = status;
  const names = new Set([...healings.map(({spec: {node}}) => node.name), ...pendingNodes.map(({node}) => node), ...notReadyNodes]);
  return Array.from(names, (name) => {
    const member = members.get(name) ?? {name, status: 'gone'};
    const healing = healings.find(({spec: {node}}) => node.name === name);
    const pending = pendingNodes.find(({node}) => node === name);
    const {summary, lines} = healing ? explainHealing(healing) : explainPending(pending, member);
    if (notReadyNodes.includes(name)) {
      lines.push({text: spec.mode === 'Enforce' ? 'Its pods are marked not ready.' : 'Its pods would be marked not ready.'});
    }
    return {name, status: member.status, summary, lines};
  });
}

function explainHealing({spec, status = {}}) {
  const ready = status.conditions?.find(({type}) => type === 'Ready');
  const lines = [
    {time: spec.failureTime, text: 'The node stopped responding.'},
    {time: spec.startTime, text: spec.evidence},
    ...(status.steps ?? []).map((step, index) => ({time: step.startTime, text: stepText(spec.steps[index], step), state: step.state})),
  ];
  // The message says what the healing waits for. While a step runs, it only repeats that step's line.
  if (ready?.status === 'False' && !['Running', 'Undoing'].includes(ready.reason)) {
    lines.push({text: ready.message});
  }
  const blocker = BLOCKERS[status.blockedBy];
  const progress = PROGRESS[ready?.reason] ?? (spec.mode === 'Enforce' ? 'is being healed' : PROGRESS.Observed);
  return {summary: blocker ? `is being healed, but waits: ${blocker}` : progress, lines};
}

function explainPending(pending, member) {
  const failureTime = member.status === 'failed' && statusSince(member);
  const lines = failureTime ? [{time: failureTime, text: 'The member failed.'}] : [];
  if (!pending) {
    return {summary: 'seems to be lost', lines};
  }
  lines.push({time: pending.lastTransitionTime, text: pending.reason});
  return {summary: `is not healed: ${BLOCKERS[pending.blockedBy] ?? DIAGNOSES[pending.diagnosis] ?? pending.diagnosis}`, lines};
}
