/**
 * Counts what servers do during a leader change, so that a search can put a fault at the nth action or delay the nth
 * message.
 */

import { messageKind, type ProgramAction } from '../protocol.ts';
import type { LogNote, TimerBias } from '../server.ts';
import type { LogRun, RunEntry } from '../state.ts';
import type { ActionPoint } from './cases.ts';
import type { Moves, Servers } from './moves.ts';

export interface SearchState {
  /** The remaining moves of the search case being played; null if this run isn't a search case. */
  moves: Moves | null;
  /** The quorum whose actions are counted; empty while none are. */
  watched: Servers;
  readonly points: ActionPoint[];
  /** How often each kind of action has been counted. */
  readonly seen: Map<string, number>;
  /** The actions recorded during the leader change under test, once that change is over. */
  recorded: readonly ActionPoint[];
  /** Number of the point whose message is held back; 0 for none. */
  holdAt: number;
  held: { readonly entry: number; readonly action: Extract<ProgramAction, { do: 'send' }> } | null;
  candidate: { readonly node: number; hasTimedOut: boolean } | null;
}

export function makeSearchState(): SearchState {
  return {
    moves: null,
    watched: [],
    points: [],
    seen: new Map(),
    recorded: [],
    holdAt: 0,
    held: null,
    candidate: null,
  };
}

/**
 * How many actions of one kind become fault points. Further ones are mostly heartbeats and retransmissions, unless the
 * sender writes to disk.
 */
const REPEATS_MAX = { durable: 3, other: 1 } as const;
const POINTS_MAX = 40;

const isDurable = (entry: RunEntry | undefined): boolean =>
  entry?.printed?.some((each) => each.do === 'persist') === true;

/** Returns a name for the action's kind; null if the search never injects a fault after such an action. */
function pointKind({ search, entries }: LogRun, node: number, entry: number, action: ProgramAction): string | null {
  if (!search.watched.includes(node) || search.points.length === POINTS_MAX) return null;
  if (action.do === 'persist' || action.do === 'lead') return `${node} ${action.do}`;
  if (action.do !== 'send' || !search.watched.includes(action.to)) return null;

  const durability = isDurable(entries[entry]) ? 'durable' : 'other';
  const kind = `${node} ${action.to} ${durability} ${messageKind(action.message)}`;
  return (search.seen.get(kind) ?? 0) < REPEATS_MAX[durability] ? kind : null;
}

/** Whether the entry handles a randomized timer, as opposed to a periodic one. */
function isTimeout({ entries }: LogRun, entry: RunEntry | undefined): boolean {
  if (entry?.line['event'] !== 'timer') return false;
  const set = entries[entry.cause]?.actions.findLast(
    (action) => action.do === 'timer' && action.name === entry.line['name'],
  );
  return set?.do === 'timer' && set.after !== null && set.after[0] < set.after[1];
}

export function countPoint(run: LogRun, node: number, note: LogNote): void {
  const { search } = run;
  const entry = run.entries[note.entry];
  if (search.candidate?.node === node && isTimeout(run, entry)) search.candidate.hasTimedOut = true;

  // A disk write counts as a point for fault injection only once it's durable.
  const action =
    note.type === 'kept'
      ? entry?.actions.at(-1)
      : note.type === 'did' && note.action.do !== 'persist'
        ? note.action
        : undefined;

  const kind = action === undefined ? null : pointKind(run, node, note.entry, action);
  if (action === undefined || kind === null) return;

  search.seen.set(kind, (search.seen.get(kind) ?? 0) + 1);
  search.points.push({
    name: `${kind} ${search.seen.get(kind)}`,
    actor: search.watched.indexOf(node),
    receiver: action.do === 'send' ? search.watched.indexOf(action.to) : -1,
    isDurable: isDurable(entry),
    isElection: action.do === 'lead',
  });
}

/** Whether the network holds back this message. Call it before the action is counted. */
export function holdsBack(
  run: LogRun,
  node: number,
  entry: number,
  action: Extract<ProgramAction, { do: 'send' }>,
): boolean {
  const { search } = run;
  if (search.holdAt !== search.points.length + 1 || pointKind(run, node, entry, action) === null) return false;

  search.held = { entry, action };
  search.holdAt = 0;
  return true;
}

/**
 * Biases a server's election timer. The preferred candidate times out first, and afterward waits longest, so that a
 * stalled election stays open and others can try if it can't win.
 */
export function searchTimerBias(run: LogRun, node: number): TimerBias {
  const { candidate } = run.search;
  if (candidate === null) return null;
  if (node !== candidate.node) return candidate.hasTimedOut ? null : 'last';
  return candidate.hasTimedOut ||
    isTimeout(
      run,
      run.entries.findLast(({ server }) => server === node),
    )
    ? 'last'
    : 'first';
}
