/** What a step of a healing does, by its field in the policy. */
const ACTIONS = {
  taint: ({key, effect}) => `taint ${key}:${effect}`,
  cordon: () => 'cordon',
  event: ({name}) => `send the event ${name}`,
  evict: () => 'evict its pods',
  job: () => 'run a Job',
  // The rest of the URL may hold a token.
  webhook: ({url}) => `call ${URL.parse(url)?.hostname}`,
  fence: () => 'turn its machine off',
  outOfService: () => 'release its pods and volumes',
  machine: () => 'delete its Machine',
};

const STATES = {
  Pending: 'not started yet',
  Running: 'in progress',
  Done: 'done',
  AlreadyPresent: 'was there before, and stays',
  Failed: 'failed',
  Reverting: 'being undone',
  Reverted: 'undone',
  DryRun: 'not done (mode Observe)',
};

export function actionText({after, timeout, ...step}) {
  const [action, settings] = Object.entries(step)[0];
  return `${ACTIONS[action]?.(settings) ?? action}${after ? ` after ${after}` : ''}`;
}

export function stepText(step, {state, detail}) {
  return `${actionText(step)}: ${STATES[state] ?? state}${detail ? ` (${detail})` : ''}`;
}
