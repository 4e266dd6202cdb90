import {capitalize, commandElement, disclosure, html, numberText, render, setText, withSign} from './dom.js';
import {kubectl} from './details.js';
import {openIncidents, pastIncidents} from './incidents.js';
import {factsOf, fencesOf, policiesOf, problemsOf, selectorText, thisCluster} from './kubernetes.js';
import {planText} from './steps.js';
import {durationText, elapsed, remaining, timeElement, timeText} from './time.js';

// Answers whether anything is wrong, where, since when, and what is being done about it.

const MAX_IN_VERDICT = 2;
const MAX_CARDS = 20;

const $ = (selector) => document.querySelector(selector);

/** @param byStatus a Map of each status to its members */
export function showSummary(state, byStatus, zones) {
  const {kubernetes} = state;
  const unhealthy = [...byStatus.get('failed'), ...byStatus.get('unreachable')];
  const incidents = openIncidents(state, unhealthy, zones);
  const past = pastIncidents(kubernetes).slice(0, MAX_CARDS);
  const policies = policiesOf(kubernetes);
  const problems = [
    ...fencesOf(kubernetes),
    ...[thisCluster(kubernetes) ?? {}, ...policies].flatMap(problemsOf),
    ...(kubernetes?.problems ?? []).map(({resource, since, reason}) =>
      ({text: `${resource} cannot be read`, detail: `Since ${timeText(Date.parse(since))}: ${reason}`})),
  ];
  showVerdict(byStatus, incidents, problems, state.outage);
  render($('#facts'), factsOf(kubernetes), ({text, status, detail}) => html('li', {'data-status': status, title: detail}, text));
  $('#incidents').hidden = [incidents, past, policies, problems].every((list) => list.length === 0);
  render($('#open'), incidents.slice(0, MAX_CARDS).map((incident, i) => ({...incident, open: i === 0})), card);
  render($('#problems'), problems, ({text, detail}) => disclosure({key: text}, [withSign('warning', text)], html('p', {}, detail)));
  render($('#policies'), policies.map(policySummary), ({key, text, lines}) =>
    disclosure({key, open: incidents.length === 0}, [text], ...lines.map((line) => html('p', {}, line))));
  render($('#past'), past.length ? [past] : [], () => disclosure({key: 'past healings'}, [`Past healings (${past.length})`], ...past.map(card)));
  showOtherClusters(kubernetes);
}

function showVerdict(byStatus, incidents, problems, outage) {
  const [alive, failed, unreachable] = ['alive', 'failed', 'unreachable'].map((status) => byStatus.get(status).length);
  const total = alive + failed + unreachable;
  const status = failed ? 'failed' : (incidents.length || problems.length || outage || total === 0 ? 'warning' : 'alive');
  const count = alive === total && total > 1 ? `All ${numberText(total)}` : `${numberText(alive)} of ${numberText(total)}`;
  const headline = $('#verdict [role=status]');
  headline.className = 'sign';
  $('#verdict').dataset.status = headline.dataset.status = status;
  const when = outage ? ' when the connection was lost' : '';
  setText(headline, total === 0 ? 'No active members are known' : `${count} members alive${when}`);
  const others = incidents.length - MAX_IN_VERDICT;
  const lines = incidents.length
    ? [...incidents.slice(0, MAX_IN_VERDICT), ...(others > 0 ? [`${others} more ${others > 1 ? 'incidents' : 'incident'}`] : [])]
    : problems.slice(0, MAX_IN_VERDICT).map(({text}) => text);
  render($('#verdict ul'), lines, (line) => html('li', {}, ...(line.title ? sentence(line) : [line])));
}

function sentence(incident) {
  const {action, next} = incident;
  return [...headline(incident), action && ` — ${action}`, next && `; next: ${next.text}`, ...dueText(next)];
}

function headline({title, place, state, since, isLowerBound, end}) {
  return [
    html('strong', {}, title),
    place && ` in ${place}`,
    end ? `: ${state}, ${timeText(end)}` : ` ${state}`,
    ...(since ? [isLowerBound ? ' for at least ' : ' for ', elapsed(since)] : []),
  ];
}

const dueText = (entry) => (entry?.due ? [', ', remaining(entry.due)] : []);

function card(incident) {
  const {key, open, status, entries, note, action, isHealing} = incident;
  const notes = [!isHealing && action && !entries.some(({status}) => status === 'warning') && `${capitalize(action)}.`, note].filter(Boolean);
  return disclosure(
    {key, open, class: 'incident', 'data-status': status},
    headline(incident),
    html('ol', {}, ...entries.map((entry, i) => entryElement(entry, entry.time - entries[i - 1]?.time))),
    notes.length > 0 && html('small', {}, notes.join(' ')),
  );
}

/** @param gap the time since the previous entry, or NaN if either time is unknown */
function entryElement(entry, gap) {
  const {time, text, detail, status = 'none', state} = entry;
  return html(
    'li',
    {'data-status': status, 'data-state': state},
    timeElement(time),
    html('i'),
    html('p', {}, html('span', {}, capitalize(text), ...dueText(entry)), detail && html('small', {}, detail)),
    gap >= 0 && html('small', {}, `+${durationText(gap)}`),
  );
}

function policySummary({metadata: {name}, spec, status}) {
  const nodes = status?.nodes;
  const labels = selectorText(spec.nodeSelector);
  return {
    key: `policy ${name}`,
    text: `Policy ${name}: ${nodes ? `${nodes.unhealthy} of ${nodes.selected} nodes unhealthy, limit ${nodes.limit}` : 'no status yet'}`,
    lines: [`Steps${spec.mode === 'Enforce' ? '' : ', only observed'}: ${planText(spec)}.`, ...(labels ? [`Node labels: ${labels}`] : [])],
  };
}

function showOtherClusters(kubernetes) {
  const others = kubernetes?.clusters.filter((cluster) => cluster !== thisCluster(kubernetes)) ?? [];
  $('#clusters').hidden = others.length === 0;
  const items = others.map((cluster) => {
    const {metadata, status: {memberCounts: members} = {}} = cluster;
    const counts = members ? `${members.alive} alive, ${members.failed} failed` : 'no status yet';
    const texts = [counts, ...problemsOf(cluster).map(({text}) => text)];
    return {name: `${metadata.namespace}/${metadata.name}`, text: texts.join('. '), command: `${kubectl(metadata)} ui`};
  });
  render($('#clusters ul'), items, ({name, text, command}) => html('li', {}, html('strong', {}, name), `: ${text} `, commandElement(command)));
}
