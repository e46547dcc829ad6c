/**
 * Merges everything that Story lists into one order: that of the run's events. It imports only types, because the page
 * loads it.
 */

import type { Print } from '../application/story/record.ts';
import type { CausalStep } from '../causes/evidence.ts';
import type { FaultAction } from './fault-actions.ts';
import type { FaultResult } from './fault-results.ts';
import type { FailedLine } from './history.ts';
import type { Repair } from './repairs.ts';
import type { Step } from './steps.ts';
import type { StoryRow } from './story-rows.ts';

export interface ResultCause extends CausalStep {
  /** Why the event matters; '' if it speaks for itself. */
  readonly reason: string;
  /** The session whose expiry it tells. */
  readonly session?: string;
}

/** The row that's open as a chart. */
export interface OpenExchange {
  /** The first event of its sequence. */
  readonly first: number;
  /** Null if the user has gone back to a message before its first step. */
  readonly step: Step | null;
  /** Otherwise, it's a takeover or a catch-up that's over. */
  readonly isAtCursor: boolean;
  /** The event of the step whose sentence is above the chart, if the cursor is at one. */
  readonly toldEvent?: number;
}

/** What an open takeover's chart doesn't say: the action that led to it, why it began, and what it did to the clients. */
export interface TakeoverLead {
  readonly action: StoryRow | null;
  readonly reasons: readonly StoryRow[];
}

export type Entry = { readonly key: string; readonly event: number } & (
  | { readonly kind: 'row'; readonly row: StoryRow; readonly reason: string }
  | {
      readonly kind: 'open';
      readonly open: OpenExchange;
      readonly row: StoryRow | undefined;
      readonly lead: TakeoverLead | null;
      /** What the takeover cost, once it's over. */
      readonly result: FaultResult | null;
    }
  | { readonly kind: 'cause'; readonly cause: ResultCause }
  | { readonly kind: 'failure'; readonly failure: FailedLine; readonly isFirst: boolean }
  | { readonly kind: 'print'; readonly print: Print }
  | { readonly kind: 'result'; readonly result: FaultResult }
  | { readonly kind: 'upcoming'; readonly step: Step }
  /** One of the things that the scenario's guide says to watch for. */
  | { readonly kind: 'point'; readonly index: number }
  | { readonly kind: 'present' | 'end' }
);

export interface StoryContents {
  readonly rows: readonly StoryRow[];
  readonly open: OpenExchange | null;
  readonly failedLines: readonly FailedLine[];
  readonly prints: readonly Print[];
  readonly results: readonly FaultResult[];
  /** What Why? has to say about the open result. */
  readonly causes: readonly ResultCause[];
  readonly upcoming: readonly Step[];
  /** The event of each point; null if it never comes. */
  readonly points: readonly (number | null)[];
  /** The event of the end: Infinity if that's unknown, and null if there's none. */
  readonly end: number | null;
  /** The last of the points' and the end's events that the cursor has reached; 0 for none. */
  readonly reached: number;
}

/** More sentences than this would crowd out the chart. */
const REASONS_MAX = 3;
/** These move the story on, as does a fault or a repair. The others can be mere consequences. */
const NEW_TOPICS: readonly Step['sequence']['topic'][] = ['election', 'request', 'watch'];

/** The latest takeover from a lost leader, or the catch-up after the latest repair, stays open until the story moves on. */
export function findLastingExchange({
  rows,
  failedLines,
  reached,
}: Pick<StoryContents, 'rows' | 'failedLines' | 'reached'>): OpenExchange | null {
  const action = rows.findLast(isAction);
  if (action === undefined) return null;

  const since = rows.filter(({ last }) => last.event > action.first);
  const isRepair = actionsOf(action).some((each) => each.isRepair);
  const catchUp = isRepair
    ? since.findLast(({ first, last }) => last.sequence.topic === 'sync' && first > action.first)
    : undefined;
  const takeover = since.findLast(({ last }) => last.facts.kind === 'established');
  const row = takeover ?? catchUp;
  if (row === undefined || row.isSetup) return null;

  const news = [
    reached,
    ...failedLines.map(({ event }) => event),
    ...rows.flatMap(({ first, last }) => (NEW_TOPICS.includes(last.sequence.topic) ? first : [])),
  ];

  return news.some((event) => event > row.last.event) ? null : { first: row.first, step: row.last, isAtCursor: false };
}

export function listEntries({
  rows,
  open,
  failedLines,
  prints,
  results,
  causes,
  upcoming,
  points,
  end,
  reached,
}: StoryContents): Entry[] {
  const marks: Entry[] = [
    ...points.flatMap((event, index) =>
      event === null ? [] : ({ kind: 'point', key: `point ${index}`, event, index } as const),
    ),
    ...(end === null ? [] : [{ kind: 'end', key: 'end', event: end } as const]),
  ];

  const isTakeoverOver = open?.isAtCursor === false && open.step?.facts.kind === 'established' && causes.length === 0;
  const cost = isTakeoverOver
    ? (results.find(({ elected }) => elected !== null && elected.event >= open.first) ?? null)
    : null;
  const past: Entry[] = [
    ...prints
      .filter((print) => !rows.some((row) => hasPrint(row, print)))
      .map((print, i) => ({ kind: 'print', key: `print ${i}`, event: print.event, print }) as const),
    ...rowEntries(rows, open, causes, cost),
    ...causes
      .filter((cause) => !rows.some((row) => isToldBy(row, cause)))
      .map(
        (cause) => ({ kind: 'cause', key: `cause ${cause.event} ${cause.text}`, event: cause.event, cause }) as const,
      ),
    ...failedLines.map(
      (failure, i) =>
        ({ kind: 'failure', key: `failure ${i}`, event: failure.event, failure, isFirst: i === 0 }) as const,
    ),
    ...results.filter((result) => result !== cost).map((result) => resultEntry(result, causes.length > 0)),
    ...marks.filter(({ event }) => event <= reached),
  ];

  const future: Entry[] = [
    ...upcoming.map((step) => ({ kind: 'upcoming', key: `upcoming ${step.event}`, event: step.event, step }) as const),
    ...marks.filter(({ event }) => event > reached),
  ];

  const inOrder = (entries: Entry[]): Entry[] => entries.sort((a, b) => a.event - b.event);
  return [...inOrder(past), { kind: 'present', key: 'present', event: 0 }, ...inOrder(future)];
}

/**
 * Returns the first of the repairs that came when there was no outage left to end. They revise the result, but it isn't
 * their answer.
 */
export function findLateRepair({ repairs, impact }: FaultResult): Repair | undefined {
  return repairs.find(({ isLate }) => isLate || impact.kind === 'unnoticed');
}

/** A result stays by its fault, unless Why? lists causes that have to lead up to it. */
function resultEntry(result: FaultResult, isExplained: boolean): Entry {
  const repair = isExplained ? undefined : findLateRepair(result);
  const place = isExplained ? result.event : result.listedAt;
  const event = repair === undefined ? place : repair.actions[0].event - 1;
  return { kind: 'result', key: `result ${result.faults[0].event}`, event, result };
}

/**
 * The open row stays where its exchange began. A takeover follows the actions that decided it, and what else happens is
 * listed once it's over.
 */
function rowEntries(
  rows: readonly StoryRow[],
  open: OpenExchange | null,
  causes: readonly ResultCause[],
  result: FaultResult | null,
): Entry[] {
  const entryOf = (row: StoryRow): Entry => {
    const reason = causes.flatMap((cause) => (isToldBy(row, cause) ? reasonOf(row, cause) : [])).join(' ');
    return { kind: 'row', key: row.key, event: row.event, row, reason: reason.trim() };
  };
  if (open === null) return rows.map(entryOf);

  const own = rows.findLast(({ first }) => first === open.first);
  const opened = {
    kind: 'open',
    key: `open ${open.first}`,
    event: open.first,
    open,
    row: own,
    lead: null,
    result,
  } as const;

  // A chart stays open while a client loses its connection, and its sentence then tells that.
  const isTold = ({ last }: StoryRow): boolean => last.sequence.topic === 'connection' && last.event === open.toldEvent;
  const others = rows.filter((row) => row !== own && !isTold(row));
  if (own?.last.sequence.topic !== 'election') return [...others.map(entryOf), opened];

  // An election that lacks a quorum begins long before the repair that lets it finish.
  const event = Math.max(open.first, others.findLast((row) => isAction(row) && row.event < own.event)?.event ?? 0);
  if (!open.isAtCursor && causes.length > 0) return [...others.map(entryOf), { ...opened, event }];

  const reasons = listReasons(others, event, own.last);
  const rest = others.filter((row) => !reasons.includes(row) && (!open.isAtCursor || row.first <= event));
  const earlier = rest.filter((row) => row.event <= event);
  const action = findLeadingAction(earlier, rows.find(({ first }) => first === open.first)?.steps[0], open.first);

  // If other rows came in between, the action also keeps its place above them.
  const listed = action === earlier.at(-1) ? rest.filter((row) => row !== action) : rest;
  return [...listed.map(entryOf), { ...opened, event, lead: { action, reasons } }];
}

/**
 * Returns the repair that made a quorum possible during an election, or else the last fault that's proven to have begun
 * it.
 */
function findLeadingAction(earlier: readonly StoryRow[], trigger: Step | undefined, start: number): StoryRow | null {
  const rows = earlier.filter(isAction);
  const lack = rows.findLastIndex((row) => actionsOf(row).at(-1)?.isQuorumPossible === false);
  const repair = lack === -1 ? undefined : rows[lack + 1];
  if (repair !== undefined && repair.event > start) return repair;

  const blames: readonly number[] = (trigger?.facts.kind === 'trigger' ? trigger.facts.blames : undefined) ?? [];
  return rows.findLast((row) => actionsOf(row).some(({ event }) => blames.includes(event))) ?? null;
}

function actionsOf({ last: { facts } }: StoryRow): readonly FaultAction[] {
  return facts.kind === 'fault' ? facts.actions : [];
}

/** Clients may lose their connections before any server notices, so the rows that lead right up to a takeover count too. */
function listReasons(rows: readonly StoryRow[], start: number, last: Step): StoryRow[] {
  const end = last.facts.kind === 'established' ? last.event : Infinity;
  const before = rows.filter(
    (row) => row.first <= start && row.event <= start && row.quoted.sequence.first !== last.sequence.first,
  );
  const leadUp = before.slice(before.findLastIndex(({ quoted }) => quoted.sequence.topic !== 'connection') + 1);
  const during = rows.filter((row) => row.first >= start && row.event < end && isReason(row));

  const topicsOf = (some: readonly StoryRow[]): string[] => [...new Set(some.map(reasonTopic))];
  const topics = [...new Set([...topicsOf(leadUp).slice(1 - REASONS_MAX), ...topicsOf(during)])].slice(0, REASONS_MAX);
  return [...leadUp, ...during].filter((row) => topics.includes(reasonTopic(row)));
}

/** Reasons with the same topic share a sentence. */
export function reasonTopic({ key, quoted: { facts } }: StoryRow): string {
  return facts.kind === 'event' && facts.loss !== undefined ? facts.loss.cause : key;
}

function isAction({ last }: StoryRow): boolean {
  return last.facts.kind === 'fault';
}

function isReason({ quoted: { facts, sequence } }: StoryRow): boolean {
  return facts.kind === 'trigger' || sequence.topic === 'connection';
}

function hasPrint({ last: { event, facts } }: StoryRow, print: Print): boolean {
  return (
    event === print.event &&
    facts.kind === 'process' &&
    facts.acts.some((act) => act.kind === 'print' && act.text === print.text)
  );
}

/** Whether the row tells the cause. A server's step comes with its first vote, a moment after it left its role. */
function isToldBy({ quoted }: StoryRow, { event, session }: ResultCause): boolean {
  const { facts, sequence } = quoted;
  if (facts.kind === 'session-end' && sequence.topic === 'expiry' && sequence.session === session) return true;
  return event === quoted.event || (facts.kind === 'trigger' && event === facts.left.event);
}

/** Returns what a cause adds to its row. The narration of a departure repeats the row, unless it names a timeout. */
function reasonOf({ quoted }: StoryRow, { subject, text, reason }: ResultCause): string {
  return quoted.facts.kind === 'trigger' && quoted.facts.isTimeout ? `${subject} ${text}. ${reason}` : reason;
}
