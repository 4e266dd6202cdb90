import {setText} from './dom.js';
import {arePoliciesKnown, isNode, policiesOf, selectorText} from './kubernetes.js';
import {actionText} from './steps.js';

const plan = document.querySelector('#plan');

/** What the operator would do if this member failed; nothing if it is undefined or not alive. */
export function showPlan(member, kubernetes) {
  const canFail = member?.status === 'alive' && isNode(member, kubernetes);
  const policies = canFail ? policiesOf(kubernetes) : [];
  const isNotHealed = canFail && policies.length === 0 && arePoliciesKnown(kubernetes);
  setText(
    plan,
    isNotHealed
      ? `If ${member.name} fails, its node is not healed: this cluster has no healing policy.`
      : policies.map((policy) => planText(member.name, policy)).join(' '),
  );
}

function planText(name, {metadata, spec: {mode, nodeSelector, steps = []}}) {
  const actions = steps.map(actionText).join(', then ') || 'nothing';
  const labels = selectorText(nodeSelector);
  return `If ${name} fails${labels && `, its Node matches ${labels},`} and all evidence says that the node is down, policy ${metadata.name} `
    + (mode === 'Enforce' ? `does this: ${actions}.` : `shows, but does not do: ${actions}.`);
}
