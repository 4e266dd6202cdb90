// Reads what the page knows about Kubernetes. docs/reference/custom-resources.md describes the resources.

/** The SerfCluster of the page; undefined if there is none, or if it cannot be read. */
export function thisCluster(kubernetes) {
  return kubernetes?.clusters.find(({metadata}) => metadata.namespace === kubernetes.namespace && metadata.name === kubernetes.name);
}

/** The healing policies for this cluster. */
export function policiesOf(kubernetes) {
  const isAboutThis = ({spec: {clusterRef}}) => clusterRef.namespace === kubernetes.namespace && clusterRef.name === kubernetes.name;
  return kubernetes?.policies.filter(isAboutThis) ?? [];
}

/** Otherwise there may be more policies for this cluster. */
export function arePoliciesKnown(kubernetes) {
  return thisCluster(kubernetes) !== undefined && !kubernetes.problems.some(({resource}) => resource === 'SerfHealingPolicies');
}

/** The SerfHealings of a policy, including those that have ended. */
export function healingsOf({metadata}, {healings}) {
  return healings.filter(({spec}) => spec.policy.name === metadata.name);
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
  return Boolean(kubernetes) && !thisCluster(kubernetes)?.status?.memberList?.some((member) => member.external && member.name === name);
}

/** By type and status: what is wrong. */
const PROBLEMS = {
  Ready: {False: 'Not ready', Unknown: 'Perhaps not ready'},
  Degraded: {True: 'Degraded'},
  Stalled: {True: 'Stalled'},
  HealingAllowed: {False: 'No node is healed'},
  StepsUsable: {False: 'Some steps would fail'},
  NodesReported: {False: 'Some nodes or pods could not be marked'},
};

/** What is wrong with a SerfCluster or SerfHealingPolicy, a line each. Conditions with the same message are named once. */
export function problemsOf({status}) {
  const problems = new Map();
  for (const {type, status: value, message} of status?.conditions ?? []) {
    const problem = PROBLEMS[type]?.[value];
    if (problem && !problems.has(message)) {
      problems.set(message, `${problem}: ${message}`);
    }
  }
  return [...problems.values()];
}
