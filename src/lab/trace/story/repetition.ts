/** Finds the events that keep repeating in a run that gets nowhere. */

import { formatCount, joinWithAnd } from '../../../base/english.ts';
import { compareText } from '../../../base/text.ts';
import { timeSpanText } from '../../../text/time.ts';
import { messageName } from '../payloads.ts';
import type { TraceAction } from '../schema.ts';
import { changesDisk, isEqual } from './disk-change.ts';
import { kindOf, senderOf } from './elections.ts';
import type { Step } from './findings.ts';
import { actionsOf, isElection, isReceipt, momentAt, pastOf, type History, type Moment } from './history.ts';
import { ignoredAnswerSteps } from './ignored-answer.ts';
import { code, timeOf } from './phrases.ts';

interface Repetition {
  /** The one to show. */
  readonly moment: Moment;
  readonly all: readonly Moment[];
}

const REPEATS_MIN = 3;
const PATTERNS_MAX = 8;

/** Shows one round of the events that recur. `behind` is the last event of a server that never catches up. */
export function repeatingSteps(history: History, tail: readonly Moment[], behind: Moment | undefined): Step[] {
  const round = findRound(tail, behind?.node);
  const moments = round.map(({ moment }) => moment);
  const ignored = behind === undefined ? [] : ignoredAnswerSteps(history, moments, behind);
  const isSuspect = (moment: Moment): boolean => {
    const isSending = actionsOf(moment, 'send').length > 0;
    return behind === undefined ? isSending : moment.node === behind.node && (isSending || isReceipt(moment));
  };

  const danger = ignored[0]?.moment ?? moments.toSorted((a, b) => a.number - b.number).find(isSuspect);

  // Timers matter only if they keep starting something, such as an election.
  const needsTimers = moments.some(({ event, change }) => event.type === 'timer' && changesDisk(change));
  const steps = round.map(({ moment, all }): Step => {
    const mayNeedTimer = moment.arrival === null || (isReceipt(moment) && moment.event.actions.length > 0);
    const timers = mayNeedTimer ? [...timeoutNotes(history, moment), timersNote(moment)] : [];
    const count = repeatNote(moment, all);
    const followsAnother = moments.some((other) => other === moment.arrival?.sender);
    const notes = [...(needsTimers ? timers : []), ...(moment === danger || !followsAnother ? [count] : [])];
    return { moment, notes, details: [...timers, count], isDanger: moment === danger };
  });

  return [...ignored, ...steps];
}

function findRound(tail: readonly Moment[], behind: string | undefined): Repetition[] {
  const concernsBehind = ({ node, arrival }: Moment): boolean =>
    behind !== undefined && [node, arrival?.sender.node].includes(behind);
  const patterns = new Map<string, Moment[]>();
  for (const moment of tail) {
    const key = `${concernsBehind(moment)} ${patternOf(moment)}`;
    if (patterns.get(key)?.push(moment) === undefined) patterns.set(key, [moment]);
  }

  // By the middle, whatever the last fault set off has settled. A round starts with the rarest timer.
  const middle = tail[Math.floor(tail.length / 2)]?.number ?? 0;
  const recurring = [...patterns.values()].filter(
    (all) => all.length >= REPEATS_MIN && all.some(({ number }) => number >= middle),
  );
  const frequent = recurring
    .filter(([first]) => first !== undefined && (behind === undefined || concernsBehind(first) || !isHarmless(first)))
    .sort((a, b) => b.length - a.length);
  const isNotable = ([first]: readonly Moment[]): boolean =>
    first !== undefined && (first.node === behind || !isReceipt(first) || isElection(first));
  const shown = [...new Set([...frequent.filter(isNotable).slice(0, PATTERNS_MAX - 3), ...frequent])].slice(
    0,
    PATTERNS_MAX,
  );

  const start = frequent
    .findLast((all) => shown.includes(all) && all[0]?.event.type === 'timer')
    ?.find(({ number }) => number >= middle);

  return shown.flatMap((all) => {
    const moment = all.find(({ number }) => number >= (start?.number ?? middle)) ?? all.at(-1);
    return moment === undefined ? [] : [{ moment, all }];
  });
}

/**
 * Among the servers that keep up, a message that changes nothing is part of an exchange that works, and a silent timer
 * is no part of any.
 */
function isHarmless(moment: Moment): boolean {
  const isSilentTimer = moment.event.type === 'timer' && actionsOf(moment, 'send').length === 0;
  return !changesDisk(moment.change) && (isReceipt(moment) || isSilentTimer);
}

/** Events have the same pattern if their messages have the same names and yes-or-no fields. */
function patternOf({ event, arrival }: Moment): string {
  const outline = (action: TraceAction): string => {
    if (action.do !== 'send') return action.do;
    const flags = Object.values(action.message ?? {}).filter((value) => typeof value === 'boolean');
    return `${messageName(action.message)} ${flags.join()}`;
  };
  const response = event.actions.filter((action) => 'to' in action || action.do === 'lead').map(outline);
  return [
    event.type === 'timer' ? event.name : event.type,
    arrival && outline(arrival.action),
    ...new Set(response),
  ].join('|');
}

function repeatNote(moment: Moment, all: readonly Moment[]): string {
  const servers = joinWithAnd([...new Set(all.map(({ node }) => node))].sort(compareText));
  const isSame =
    isReceipt(moment) &&
    all
      .slice(all.indexOf(moment))
      .every((each) => isReceipt(each) && isEqual(each.arrival.action.message, moment.arrival.action.message));
  const span = `from ${timeOf(all[0] ?? moment)} to ${timeOf(all.at(-1) ?? moment)}`;
  return `This keeps repeating on ${servers}: ${formatCount(all.length)} times ${span}.${isSame && all.at(-1) !== moment ? ' The message that arrives never changes again.' : ''}`;
}

export function timersNote(moment: Moment): string {
  const changes = [...new Map(actionsOf(moment, 'timer').map(({ name, after }) => [name, after]))].map(
    ([name, after]) =>
      after === null
        ? `cancels timer ${code(name)}`
        : `sets timer ${code(name)} to ${[...new Set(after)].join('–')} ms`,
  );
  return changes.length === 0 ? 'It sets no timer.' : `It ${joinWithAnd(changes)}.`;
}

/** A timeout that changes the disk usually starts an election, so it matters when the server last heard from another. */
function timeoutNotes(history: History, moment: Moment): string[] {
  const { event, node, change } = moment;
  const heard =
    event.type === 'timer' && changesDisk(change) ? pastOf(history, node, moment).findLast(isReceipt) : undefined;
  if (event.type !== 'timer' || heard === undefined) return [];

  const ago = (other: Moment): string => `${timeSpanText(event.at - other.event.at)} earlier`;
  return [
    `It set timer ${code(event.name)} ${ago(momentAt(history, event.cause))}. Its last message, ${code(kindOf(heard))} from ${senderOf(heard)}, came ${ago(heard)}.`,
  ];
}
