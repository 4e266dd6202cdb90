import {words} from './dom.js';

// Reads the custom resources that the server passes on from the API server.

/** The SerfCluster of the page; undefined if there is none, or if it cannot be read. */
export function thisCluster(kubernetes) {
  return kubernetes?.clusters.find(({metadata}) => metadata.namespace === kubernetes.namespace && metadata.name === kubernetes.name);
}

/** The healing policies for this cluster. */
export function policiesOf(kubernetes) {
  const isAboutThis = ({spec: {clusterRef}}) => clusterRef.namespace === kubernetes.namespace && clusterRef.name === kubernetes.name;
  return kubernetes?.policies.filter(isAboutThis) ?? [];
}

/** Whether the page can read all policies for this cluster. */
export function arePoliciesKnown(kubernetes) {
  return thisCluster(kubernetes) !== undefined && !kubernetes.problems.some(({resource}) => resource === 'SerfHealingPolicies');
}

/** The SerfHealings of this cluster, including finished ones. */
export function healingsOf(kubernetes) {
  const policies = new Set(policiesOf(kubernetes).map(({metadata}) => metadata.name));
  return kubernetes?.healings.filter(({spec}) => policies.has(spec.policy.name)) ?? [];
}

const FENCE_WAITS = {
  Evidence: 'evidence that the node is down',
  Delay: 'its delay',
  Limit: 'the end of a limit, a pause or a cordon',
  Proof: 'a proof that the machine is off',
  Release: 'the release of its pods',
  Power: 'the machine to turn on',
  Node: 'the node to return',
  User: 'a user',
};

const FENCE_STATES = {
  Requested: 'is to be turned off',
  TurningOff: 'is being turned off',
  On: 'is on again',
};

/** The unfinished SerfFences of this cluster as a sentence and its `detail`. They can outlast their healing and their policy. */
export function fencesOf(kubernetes) {
  const isOpen = ({spec: {clusterRef}, status}) =>
    clusterRef.namespace === kubernetes.namespace && clusterRef.name === kubernetes.name && status?.waitingFor;
  return (kubernetes?.fences ?? []).filter(isOpen).map((fence) => {
    const {phase, turnedOff, waitingFor} = fence.status;
    const state = FENCE_STATES[phase] ?? (turnedOff ? 'was turned off by Kserf' : 'was found off');
    return {text: `Machine ${fence.spec.node.name} ${state}: waiting for ${FENCE_WAITS[waitingFor]}`, detail: conditionOf(fence, 'Ready')?.message};
  });
}

export function conditionOf({status}, type) {
  return status?.conditions?.find((condition) => condition.type === type);
}

const OPERATORS = {
  In: (key, values) => `${key} in (${values})`,
  NotIn: (key, values) => `${key} notin (${values})`,
  Exists: (key) => key,
  DoesNotExist: (key) => `!${key}`,
};

/** A label selector in the syntax of `kubectl get -l`; empty if it selects everything. The page does not know the labels of Nodes. */
export function selectorText({matchLabels = {}, matchExpressions = []} = {}) {
  return [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(({key, operator, values}) => OPERATORS[operator]?.(key, values)),
  ].join(',');
}

/** Whether the member runs on a node of this Kubernetes cluster, which then has its name. */
export function isNode({name}, kubernetes) {
  return Boolean(kubernetes) && !thisCluster(kubernetes)?.status?.members?.some((member) => member.external && member.name === name);
}

/** What a condition means, by its type and status. */
const PROBLEMS = {
  Ready: {False: 'is not ready', Unknown: 'may not be ready'},
  Degraded: {True: 'is degraded'},
  Stalled: {True: 'is stalled'},
  HealingAllowed: {False: 'cannot heal now'},
  StepsReady: {False: 'has steps that would fail'},
  ReportingReady: {False: 'cannot mark some nodes or pods'},
  FencingReady: {False: 'cannot fence every node'},
  ConnectionResetReady: {False: 'cannot reset connections on every node'},
  GrayFailure: {True: 'has found a gray failure'},
};

/** The problems of a SerfCluster or SerfHealingPolicy as a sentence and its `detail`. Conditions with the same message count once. */
export function problemsOf({kind, metadata, status}) {
  const problems = new Map();
  for (const {type, status: value, reason, message} of status?.conditions ?? []) {
    const problem = PROBLEMS[type]?.[value];
    if (problem && !problems.has(message)) {
      const subject = kind === 'SerfCluster' ? 'The cluster' : `Policy ${metadata.name}`;
      problems.set(message, {text: `${subject} ${problem}: ${type === 'GrayFailure' ? message : words(reason)}`, detail: message});
    }
  }
  return [...problems.values()];
}

const ROTATION_PHASES = {
  Installing: 'installing the new key (1 of 3)',
  Using: 'switching to the new key (2 of 3)',
  Removing: 'removing the old key (3 of 3)',
  RollingBack: 'rolling back',
};

/** The modes of the policies, and the changes that the operator is rolling out. */
export function factsOf(kubernetes) {
  const {keys: {rotation} = {}, encryption, update} = thisCluster(kubernetes)?.status ?? {};
  const modes = new Set(policiesOf(kubernetes).map(({spec}) => spec.mode ?? 'Observe'));
  return [
    ...Array.from(modes, (mode) => ({text: `Healing: ${mode}`, status: mode === 'Enforce' ? 'none' : 'warning'})),
    modes.size === 0 && arePoliciesKnown(kubernetes) && {text: 'No healing policy', status: 'none'},
    rotation?.phase in ROTATION_PHASES && {text: `Key rotation: ${ROTATION_PHASES[rotation.phase]}`, status: 'warning', detail: rotation.message},
    encryption?.targetPhase && {text: `Changing encryption to ${words(encryption.targetPhase)}`, status: 'warning', detail: encryption.message},
    update && {text: `Updating agents: ${update.updated} of ${update.total}`, status: 'warning'},
  ].filter(Boolean);
}
