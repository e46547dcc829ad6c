/** Text of the result card. A card is revised only about once a second, so it speaks of the past. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { shortTimeText, timeSpanText } from '../../src/text/time.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import type { FaultResult } from '../../src/view/live/fault-results.ts';
import type { LastingHoldup } from '../../src/view/live/holdup.ts';
import type { OutagePart } from '../../src/view/live/outage-parts.ts';
import { costText, handoverText, type Emphasized } from './application.ts';
import type { RequestTotals } from '../../src/view/live/request-totals.ts';
import { clauseText, repairText, situationText } from './injected-faults.ts';
import type { Condition } from '../../src/view/live/status.ts';
import { describeBrokenRule, describeOutsiders } from '../../src/view/end-state-text.ts';
import { describeHoldup } from '../../src/view/holdup-text.ts';
import type { Repair, Discard } from '../../src/view/live/repairs.ts';
import { groupByKey } from '../../src/view/logs/collapse.ts';
import { listText } from './lists.ts';
import { zxidsText } from './sync.ts';
import { invariantLabel } from '../../src/properties/names.ts';

export const RESULT_TEXT = {
  title: 'Result',
  earlier: 'Earlier results',
  why: 'Why?',
  causes: 'Causes, from the fault to the recovery',
  tracing: 'Tracing the causes…',
  replay: 'Replay slowly',
  undo: 'Undo',
  more: 'More actions',
  moreBelow: 'More below',
  save: 'Save as a test',
  vary: (setting: string): string => `Try another ${setting}`,
  hunt: 'Hunt from here',
  running: 'Its result card is counting the cost.',
  figures: 'Figures',
  requests: { writes: 'Writes', reads: 'Reads' },
  before: 'Before any fault',
  during: (at: number): string => `During, as of ${shortTimeText(at)}`,
  saved: (file: string) => ({ title: 'The test passes', text: `Run it with npx zablab run ${file}` }),
  notSaved: 'This run couldn’t be saved as a passing test',
  details: 'Details',
  toLoss: 'See why',
  close: 'Fold the result',
  showTakeover: 'Go to the takeover',
  whereTimeWent: 'Where the time went',
} as const;

export const REPLAY_TEXT = { title: 'Replays without the faults', compare: 'Compare with this run' } as const;

const REPAIRS_SHOWN = 2;
/** A client's pauses between two attempts add up to less than this. */
const SLOW_RETURN_US = 2_000_000;

/** Returns what the faults cost. Lost writes come before any outage. */
export function impactText(result: FaultResult): Emphasized {
  const { lost } = result.writes;
  const service = (result.application && costText(result.application)) ?? quorumText(result) ?? serviceText(result);
  if (lost === 0) return service;

  const rest = result.impact.kind === 'unnoticed' ? '' : ` ${service.join('')}`;
  return ['', pluralize(lost, 'confirmed write'), ` ${lost === 1 ? 'was' : 'were'} lost.${rest}`];
}

/** The other conditions pass within moments, so they're left to the caption. */
function stopReasons(condition: Condition, { hasOneServer }: FaultResult): string[] {
  if (condition.kind === 'working' || condition.kind === 'reconnecting') {
    return [`${condition.leader} was serving, but no answer reached the clients.`];
  }
  if (condition.kind !== 'no-quorum') return [];
  return [
    hasOneServer ? 'The only server wasn’t running.' : 'Too few servers could reach each other to form a quorum.',
  ];
}

function leaderText({ elected, impact, hasOneServer }: FaultResult): string[] {
  if (elected === null || impact.kind === 'still-stopped') return [];
  if (hasOneServer) return [`${elected.name} started serving again.`];
  return [`${elected.name} ${elected.isAgain ? 'was elected again' : 'took over'}.`];
}

/** Returns null unless the lack of a quorum is the longest outage, as when no client's request was there to show it. */
function quorumText(result: FaultResult): Emphasized | null {
  const { impact, noQuorumUs, downtime } = result;
  const isMeasured = impact.kind === 'stopped' || impact.kind === 'still-stopped';
  if (isMeasured || noQuorumUs <= (downtime === null ? 0 : downtime.to - downtime.from)) return null;

  const isFelt = impact.kind === 'interrupted' || impact.kind === 'slowed';
  const clients = isFelt ? ` ${serviceText({ ...result, downtime: null }).join('')}` : '';
  return [`${lackText(result)} for `, timeSpanText(noQuorumUs), `.${clients}`];
}

function lackText({ hasOneServer }: FaultResult): string {
  return hasOneServer ? 'The only server wasn’t running' : 'No quorum was possible';
}

/** The downtime lasts until a client is back, which a chart that ends with the takeover doesn't show. */
function slowReturnText({ parts }: FaultResult): string {
  const { durationUs = 0 } = parts.find(({ until }) => until === 'client') ?? {};
  return durationUs < SLOW_RETURN_US ? '' : ` That includes ${timeSpanText(durationUs)} until a client reconnected.`;
}

function serviceText(result: FaultResult): Emphasized {
  const { impact, traffic, downtime } = result;
  const requests = RESULT_TEXT.requests[traffic];
  if (downtime !== null) {
    return ['No write was possible for ', timeSpanText(downtime.to - downtime.from), `.${slowReturnText(result)}`];
  }

  switch (impact.kind) {
    case 'still-stopped':
      return [
        [
          `${requests} were still stopped at ${shortTimeText(result.at)}.`,
          ...stopReasons(impact.condition, result),
        ].join(' '),
        '',
        '',
      ];
    case 'stopped': {
      const [times, total] = impact.count > 1 ? [` ${impact.count} times,`, ' in all'] : ['', ''];
      // A stop counts only from the next request, and short ones are left out of the sum.
      const bound = impact.hasResumed && impact.count === 1 ? '' : 'at least ';
      return [`${requests} stopped${times} for ${bound}`, timeSpanText(impact.durationUs), `${total}.`];
    }
    case 'interrupted': {
      const { clients, isEarlier, others } = impact;
      const who = `${listText(clients, 'client')} ${clients.length === 1 ? 'was' : 'were'} ${isEarlier ? 'still ' : ''}interrupted`;
      if (others === 'slowed') return [`${who}, and ${traffic} took up to `, timeSpanText(result.slowestUs), '.'];
      return [others === 'continued' ? `${who}, but other ${traffic} continued.` : `${who}.`, '', ''];
    }
    case 'slowed':
      return [`${requests} took up to `, timeSpanText(result.slowestUs), '.'];
    case 'unnoticed':
      return [`${requests} weren’t interrupted${impact.isDated ? ' at the time' : ''}.${riskText(result)}`, '', ''];
    default:
      return [`No client wrote in the meantime.${riskText(result)}`, '', ''];
  }
}

/** Returns when a single fault that has cost nothing would matter, after a space; '' for any other result. */
function riskText({ faults: [fault], faultCount, repairs, elected, loop }: FaultResult): string {
  const isQuiet = faultCount === 1 && repairs.length === 0 && elected === null && loop === null;
  const clause = isQuiet && !fault.isOnClients ? riskClause(fault) : null;
  return clause === null ? '' : ` The fault ${clause}.`;
}

function riskClause({ action, targets: [name] }: FaultAction): string | null {
  if (action.type === 'dns') return `matters only for new connections to ${name}`;
  if (action.type === 'clock') {
    return action.percent < 100
      ? `matters when ${name} has to send a heartbeat or notice a failure in time`
      : `matters if ${name} gives up on a peer or a session too early`;
  }

  if (action.type !== 'disk') return null;
  const { full = false, failing = null, slow = 1, lying = false, lateNames = false } = action.faults;
  if (full || failing !== null) return null;
  if (lying || lateNames) return slow > 1 ? null : `matters only if ${name} loses power`;
  return slow > 1 ? `slows writes only if a quorum needs ${name}’s disk` : null;
}

/** `violated` is the first invariant that was violated by then. Without a new leader's word, nobody knows what was lost. */
export function outcomeText(result: FaultResult, violated: string | null): string {
  const { elected, impact, application } = result;
  if (application !== null) {
    const isDown = application.hasPrograms && impact.kind === 'still-stopped' && impact.condition.kind === 'no-quorum';
    return [
      ...(application.handover === null ? [] : [handoverText(application.handover)]),
      ...(elected === null ? [] : [`ZooKeeper elected ${elected.name}.`]),
      ...(isDown ? stopReasons(impact.condition, result) : []),
      ...(violated === null ? [] : [`${invariantLabel(violated)} was violated.`]),
    ].join(' ');
  }
  return [...leaderText(result), safetyText(result, violated)].join(' ').trim();
}

/** Whether anything was lost or violated; '' if that's unknown, or if the impact says so already. */
export function safetyText(
  { writes, impact, canDetectLoss, application }: FaultResult,
  violated: string | null,
): string {
  if (writes.lost > 0) return '';
  if (violated !== null) return `${invariantLabel(violated)} was violated.`;
  return canDetectLoss && application === null && impact.kind !== 'still-stopped' ? 'No confirmed write was lost.' : '';
}

/** What the headline and the picture leave out, but a reader needs to draw the right conclusion. */
export function listRemarks(result: FaultResult): string[] {
  const { holdup, loop, exits, nonVoters, unaware, faults, expired, isRunning, end, repairs, discards } = result;
  const exited = [...new Set(exits.map(({ subject }) => subject))];

  // Only a simulated client has the same name in both lists.
  const spared = faults
    .flatMap(({ action, targets }) => (action.type === 'expire' && 'node' in action.client ? targets : []))
    .filter((name) => !expired.includes(name));

  // While a fault excuses an application, a rule that only has to hold eventually isn't news.
  const isExcused = result.application?.hasPrograms === true && result.application.broken === null;
  const rules = end.brokenRules.filter(({ kind }) => kind !== 'eventually' || !isExcused);
  const isLackUntold = result.noQuorumUs > 0 && result.impact.kind !== 'still-stopped' && quorumText(result) === null;
  const remarks = [
    isLackUntold && `${lackText(result)} for ${timeSpanText(result.noQuorumUs)}.`,
    ...rules.map((rule) =>
      rule.text === result.application?.broken?.subject
        ? `The last check found that ${rule.found}.`
        : describeBrokenRule(rule, 'past'),
    ),
    holdup !== null && holdupRemark(holdup),
    loop !== null && loop.name !== holdup?.failing?.name && `${loop.name} kept dropping out and trying again.`,
    ...describeOutsiders(
      end.outsiders.filter(({ name, why }) => why !== 'cut-off' && name !== loop?.name && !unaware.includes(name)),
      'past',
    ),
    ...repairs.slice(-REPAIRS_SHOWN).map(repairRemark),
    ...groupByKey(discards, ({ zxids }) => zxids.join()).map(discardText),
    nonVoters.length > 0 && `${listText(nonVoters, 'server')} couldn’t vote.`,
    exited.length > 0 && `${listText(exited, 'server')} exited because of an error.`,
    unaware.length > 0 &&
      `${listText(unaware, 'server')} ${unaware.length === 1 ? 'was' : 'were'} cut off, but serving.`,
    spared.length > 0 && !isRunning && `The expiry wasn’t committed for ${listText([...new Set(spared)], 'client')}.`,
  ];

  return remarks.filter((remark) => remark !== false);
}

function holdupRemark(holdup: LastingHoldup): string {
  const clause = describeHoldup(holdup).replaceAll("'", '’');
  return `At ${shortTimeText(holdup.at)}, ${clause}.`;
}

function repairRemark(repair: Repair): string {
  const { actions, faults, restoresQuorum } = repair;
  const [first] = faults;
  const fault = clauseText(
    faults.filter(({ verb, at }) => verb === first.verb && at === first.at),
    'past',
  );

  const when =
    fault === null ? `At ${shortTimeText(actions[0].at)}` : `${timeSpanText(actions[0].at - first.at)} after ${fault}`;
  return `${when}, ${repairText(repair)}${restoresQuorum ? ', which made a quorum possible again' : ''}.`;
}

function discardText(alike: readonly [Discard, ...Discard[]]): string {
  const [{ zxids }] = alike;
  const names = alike.map(({ name }) => name);
  return `${listText(names, 'server')} rejoined and discarded ${zxidsText(zxids)}, which ${zxids.length === 1 ? 'was' : 'were'} never committed.`;
}

export function partLabel({ until, name, isAfterSyncLimit }: OutagePart): string {
  const deed = { election: 'began the election it won', leader: 'led', client: 'was back' }[until];
  return `Until ${name} ${deed}${isAfterSyncLimit ? ', after syncLimit' : ''}`;
}

/** What became of writes and sessions. The clients' waits are in Metrics, unless one of them is the card's only figure. */
export function lossesText(result: FaultResult): string {
  const { writes, longestWait, impact } = result;
  const outcomes = [
    writes.failed > 0 && `${pluralize(writes.failed, 'write')} failed`,
    writes.unknown > 0 &&
      `${writes.failed > 0 ? formatCount(writes.unknown) : pluralize(writes.unknown, 'write')} got no answer`,
  ].filter((clause) => clause !== false);
  const isOnlyFigure =
    impact.kind === 'interrupted' && impactText(result)[1] === '' && impact.clients.includes(longestWait?.client ?? '');

  return [
    isOnlyFigure &&
      longestWait !== null &&
      `${longestWait.client} waited ${longestWait.isUnfinished ? 'at least ' : ''}${timeSpanText(longestWait.durationUs)}.`,
    outcomes.length > 0 &&
      `${outcomes.join(', and ')}${result.tookEffect > 0 ? ` (${formatCount(result.tookEffect)} of those took effect)` : ''}.`,
    lostSessionsText(result),
  ]
    .filter((sentence) => sentence !== false && sentence !== '')
    .join(' ');
}

/** Returns '' if no session was lost. An application's rows have the expired sessions already. */
export function lostSessionsText({ expired, abandoned, application }: FaultResult): string {
  const owners = [...new Set([...(application === null ? expired : []), ...abandoned])];
  return owners.length === 0
    ? ''
    : `${listText(owners, 'client')} lost ${owners.length === 1 ? 'its session' : 'their sessions'}.`;
}

/** The card's three sentences. */
export function headlineText(result: FaultResult, violated: string | null): string {
  return `${situationText(result)} ${impactText(result).join('')} ${outcomeText(result, violated)}`.trim();
}

/** For Metrics: the card's period, and the clients' outage, which begins only with their next request. */
export function measuredText({ faults: [first], impact }: FaultResult): string {
  const start = `The latest result card counts from ${shortTimeText(first.at)}`;
  if (impact.kind !== 'stopped') return `${start}.`;
  return `${start}, and in its period clients waited ${impact.hasResumed ? '' : 'at least '}${timeSpanText(impact.durationUs)} for any answer.`;
}

const latencyText = (us: number | null): string => (us === null ? 'none' : timeSpanText(us));

export const COMPARISON_ROWS: Readonly<Record<string, (totals: RequestTotals) => string>> = {
  'Median latency': ({ p50 }) => latencyText(p50),
  '99th percentile': ({ p99 }) => latencyText(p99),
  Succeeded: ({ confirmed, failed, unknown, lost }) =>
    `${formatCount(confirmed + lost)} of ${formatCount(confirmed + lost + failed + unknown)}`,
};
