import {parseDuration, parseTime} from './time.js';

/** By the field of a step: how to name the step before, while and after it runs. */
const ACTIONS = {
  taint: ({effect = 'NoSchedule'}) => [`taint ${effect}`, `tainting ${effect}`, `tainted ${effect}`],
  cordon: () => ['cordon', 'cordoning', 'cordoned'],
  event: ({name}) => [`send event ${name}`, `sending event ${name}`, `event ${name} sent`],
  replacePods: () => ['replace pods', 'replacing pods', 'replacements requested'],
  evict: () => ['evict pods', 'evicting pods', 'pods evicted'],
  job: () => ['run a Job', 'running a Job', 'Job completed'],
  webhook: () => ['call a webhook', 'calling a webhook', 'webhook called'],
  fence: () => ['fence', 'fencing', 'fenced'],
  deleteMachine: () => ['delete the Machine', 'deleting the Machine', 'Machine deleted'],
};

const SUFFIXES = {
  Done: ': done',
  AlreadyPresent: ': already in place',
  Failed: ': failed',
  Reverting: ': being undone',
  Reverted: ': undone',
  DryRun: ': only observed',
};

/** Returns the `text` for a timeline, where the time next to it is the step's start, and a `summary` for a sentence. */
function describeStep({after, timeout, ...step}, {phase} = {}) {
  const [action, settings] = Object.entries(step)[0];
  const [planned, running, done] = ACTIONS[action]?.(settings) ?? [action, `${action}: running`, `${action}: done`];
  const text = phase === 'Running' ? running : planned + (SUFFIXES[phase] ?? '');
  return {text, summary: phase === 'Done' ? done : text};
}

/** The steps of a policy as one phrase. */
export function planText({steps = []}) {
  return steps.map((step) => describeStep(step).text + (step.after ? ` after ${step.after}` : '')).join(', then ') || 'no steps';
}

/** The steps of a SerfHealing as entries of a timeline. A pending step with a delay is `due` at the end of that delay. */
export function stepEntries({spec, status = {}}) {
  const isAdvancing = status.diagnosis === 'NodeDown' && !status.blockedBy && !status.outcome;
  return spec.steps.flatMap((step, i) => {
    const progress = status.steps?.[i] ?? {phase: 'Pending'};
    const {phase, message, startTime, undoTime} = progress;
    const isDue = isAdvancing && phase === 'Pending' && step.after;
    const due = isDue ? parseTime(spec.failureTime) + parseDuration(step.after) : undefined;
    const entry = {time: parseTime(undoTime ?? startTime), ...describeStep(step, progress), detail: message, state: phase, due};
    return undoTime ? [{time: parseTime(startTime), ...describeStep(step)}, entry] : [entry];
  });
}
