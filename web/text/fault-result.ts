/** Text of the result card and the scoreboard. */
import { formatCount, joinWithAnd, pluralize } from '../../src/base/english.ts';
import { timeSpanText } from '../../src/text/time.ts';
import type { FaultAction, FaultResult } from '../../src/view/live/fault-results.ts';
import type { OutagePart } from '../../src/view/live/outage-parts.ts';
import type { RequestOutcome } from '../../src/measurements/samples.ts';
import { conditionText, listText } from './captions.ts';
import { costText, handoverText, type Emphasized } from './application.ts';

export const RESULT_TEXT = {
  title: 'Result',
  earlier: 'Earlier results',
  why: 'Why?',
  causes: 'Causes, from the fault to the recovery',
  replay: 'Replay slowly',
  undo: 'Undo',
  share: 'Share',
  close: 'Fold the result',
  whereTimeWent: 'Where the time went',
} as const;

export const SCORE_TEXT = { title: 'Writes' } as const;

export const OUTCOME_MEANINGS: Readonly<Record<RequestOutcome, string>> = {
  confirmed: 'The client got a success reply',
  failed: 'The write was rejected or never sent',
  unknown: 'The write was sent, but no answer came',
  lost: 'The write was confirmed and is now gone',
};

/** Each verb as what the user did, and as what happened to the target. */
const FAULT_VERBS: Partial<Record<FaultAction['verb'], readonly [active: string, passive: string]>> = {
  isolate: ['isolated', 'isolated'],
  kill: ['killed', 'killed'],
  pause: ['paused', 'paused'],
  stop: ['stopped', 'stopped'],
  restart: ['restarted', 'restarted'],
  wipe: ['wiped', 'wiped'],
  remove: ['destroyed', 'destroyed'],
  'power-loss': ['cut the power to', 'powered off'],
};

/** Says what was done, such as `You killed s1 and s2.` A hunt's faults enter the run as clicks too, but aren't the user's. */
export function faultsText({ faults, faultCount }: Pick<FaultResult, 'faults' | 'faultCount'>, isHunted = false): string {
  const isByUser = !isHunted && faults.every((fault) => fault.isByUser);
  const verbs = [...new Set(faults.map(({ verb }) => verb))];
  const clauses = verbs.flatMap((verb) => {
    const names = [...new Set(faults.flatMap((fault) => (fault.verb === verb ? fault.targets : [])))];
    const [active, passive] = FAULT_VERBS[verb] ?? [];
    if (active === undefined || names.length === 0) return [];
    const who = listText(names, 'machine');
    return [isByUser ? `${active} ${who}` : `${who} ${names.length === 1 ? 'was' : 'were'} ${passive}`];
  });
  if (faultCount === faults.length && clauses.length === verbs.length && verbs.length <= 2)
    return `${isByUser ? 'You ' : ''}${joinWithAnd(clauses)}.`;
  if (faultCount === 1) return `${isByUser ? 'You injected a fault' : 'A fault was injected'}: ${faults[0].text}.`;
  return isByUser && faultCount === faults.length ? `You injected ${faultCount} faults.` : `${faultCount} faults were injected.`;
}

/** Lost writes come before any outage. */
export function impactText(result: FaultResult): Emphasized {
  const { lost } = result.writes;
  const service = (result.application && costText(result.application)) ?? serviceText(result);
  if (lost === 0) return service;
  const rest = result.impact.kind === 'unnoticed' ? '' : ` ${service.join('')}`;
  return ['', pluralize(lost, 'confirmed write'), ` ${lost === 1 ? 'was' : 'were'} lost.${rest}`];
}

function serviceText({ impact, at }: FaultResult): Emphasized {
  switch (impact.kind) {
    case 'still-stopped':
      return [`Writes are still stopped. ${conditionText(impact.condition, at)}`, '', ''];
    case 'stopped':
      return [`Writes stopped for ${impact.hasResumed ? '' : 'at least '}`, timeSpanText(impact.durationUs), '.'];
    case 'interrupted': {
      const who = `${listText(impact.clients, 'client')} ${impact.clients.length === 1 ? 'was' : 'were'} interrupted`;
      return [impact.didOthersWrite ? `${who}, but other writes continued.` : `${who}.`, '', ''];
    }
    case 'slowed':
      return ['Writes took up to ', timeSpanText(impact.slowestUs), '.'];
    case 'unnoticed':
      return ['Clients didn’t notice.', '', ''];
    default:
      return ['No client wrote in the meantime.', '', ''];
  }
}

/** `violated` is the first invariant that was violated by then. Without a new leader's word, nobody knows what was lost. */
export function outcomeText({ elected, writes, impact, canDetectLoss, application, at }: FaultResult, violated: string | null): string {
  if (application !== null) {
    const isDown = application.hasPrograms && impact.kind === 'still-stopped' && impact.condition.kind === 'no-quorum';
    return [
      ...(application.handover === null ? [] : [handoverText(application.handover)]),
      ...(elected === null ? [] : [`ZooKeeper elected ${elected.name}.`]),
      ...(isDown ? [conditionText(impact.condition, at)] : []),
      ...(violated === null ? [] : [`${violated} was violated.`]),
    ].join(' ');
  }
  const leader = elected === null ? [] : [`${elected.name} ${elected.isAgain ? 'was elected again' : 'took over'}.`];
  if (writes.lost > 0) return leader.join('');
  if (violated !== null) return [...leader, `${violated} was violated.`].join(' ');
  return impact.kind === 'still-stopped' ? '' : [...leader, ...(canDetectLoss ? ['Nothing was lost.'] : [])].join(' ');
}

export function partLabel({ phase }: OutagePart, { elected }: FaultResult): string {
  return {
    timeout: 'The followers waited out syncLimit',
    unnoticed: 'No server had reacted yet',
    'no-quorum': 'Too few servers were left for a quorum',
    election: elected === null ? 'The servers looked for a leader' : `They elected ${elected.name} and synchronized`,
    reconnect: 'The first client reconnected',
  }[phase];
}

/** The label and figure of the longest wait of one client; null if it adds nothing to the headline. */
export function longestWaitText({ impact, longestWait, isSettled }: FaultResult): readonly [label: string, figure: string] | null {
  if (longestWait === null || !isSettled || (impact.kind !== 'stopped' && impact.kind !== 'interrupted')) return null;
  if (impact.kind === 'interrupted' && !impact.clients.includes(longestWait.client)) return null;
  const figure = timeSpanText(longestWait.durationUs);
  const isImplied = impact.kind === 'stopped' && (longestWait.durationUs < impact.durationUs || figure === timeSpanText(impact.durationUs));
  return isImplied
    ? null
    : [`Longest outage for one client (${longestWait.client})`, `${longestWait.isUnfinished ? 'at least ' : ''}${figure}`];
}

export function unknownLabel({ isSettled, tookEffect }: FaultResult): string {
  if (tookEffect > 0) return `Unknown writes (${formatCount(tookEffect)} took effect)`;
  return isSettled ? 'Unknown writes (none took effect)' : 'Unknown writes';
}

export function failedLabel({ neverSent, writes, canDetectLoss }: FaultResult): string {
  if (!canDetectLoss) return 'Failed writes';
  if (neverSent === 0) return 'Failed writes (rejected)';
  return `Failed writes (${neverSent === writes.failed ? '' : `${formatCount(neverSent)} `}never sent)`;
}

export const LOST_LABEL = 'Lost writes (confirmed, then gone)';

/** The question behind each part of an outage, and the experiment that answers it. */
export const WHAT_IF: Partial<Record<OutagePart['phase'], { readonly question: string; readonly experiment: string }>> = {
  timeout: { question: 'What if tickTime were 500 ms?', experiment: 'experiments/failover' },
  election: { question: 'How long does a failover usually take?', experiment: 'experiments/failover' },
  reconnect: { question: 'How long does a failover usually take?', experiment: 'experiments/failover' },
  'no-quorum': { question: 'What would more servers cost?', experiment: 'experiments/ensemble-size' },
};
