/**
 * The script continues right after a `move`, and a client that its new server turns away tries the next one. So later
 * lines may hit the wrong server.
 */

import { isFaultVerb } from '../../actions/catalog.ts';
import type { ActionNote, EventNote } from '../../actions/note.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { splitConditions } from '../../scenario/run-condition.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { lineAfter, lineBefore, type RunWarning } from './warning.ts';

type MoveLine = Extract<ScriptLine, { readonly verb: 'move' }>;

/** A move whose client hasn't connected yet. */
export interface PendingMove {
  readonly line: MoveLine;
  readonly client: number;
  readonly server: number;
  /** Until then, a connection is the result of an earlier attempt. */
  readonly hasDialed: boolean;
  /** Whether the server has turned a client away for having seen a newer zxid. */
  readonly wasServerBehind: boolean;
  /** The first line that has injected a fault since. */
  readonly fault: ScriptLine | null;
}

export interface FollowedMoves {
  readonly moves: readonly PendingMove[];
  readonly warning: RunWarning | null;
}

const REFUSAL_NOTES: readonly unknown[] = ['connect-refused', 'connect-refused-newer-zxid', 'too-many-connections'];

/** Call this for each action of a script's line. */
export function followMoveLines(
  scenario: Scenario,
  moves: readonly PendingMove[],
  line: ScriptLine,
  { action, applied }: ActionNote,
): readonly PendingMove[] {
  if (!applied) return moves;
  if (line.verb !== 'move' || action.type !== 'move-client') {
    return isFaultVerb(line.verb) ? moves.map((move) => ({ ...move, fault: move.fault ?? line })) : moves;
  }

  const others = moves.filter(({ client }) => client !== action.node);
  if (checksOutcome(scenario, line)) return others;
  return [
    ...others,
    { line, client: action.node, server: action.server, hasDialed: false, wasServerBehind: false, fault: null },
  ];
}

/** Call this for each note, with the node at which it happened. */
export function followMoves(moves: readonly PendingMove[], node: number, note: EventNote): FollowedMoves {
  if (note.type === 'connect-refused-newer-zxid') {
    return {
      moves: moves.map((move) => (move.server === node ? { ...move, wasServerBehind: true } : move)),
      warning: null,
    };
  }

  const move = moves.find(({ client }) => client === node);
  if (move === undefined) return { moves, warning: null };

  const others = moves.filter((each) => each !== move);
  if (note.type === 'client-dials') return { moves: [...others, { ...move, hasDialed: true }], warning: null };

  const hasFailed = note.type === 'node-down' || (note.type === 'client-attempt-failed' && move.hasDialed);
  if (hasFailed && move.fault !== null) return { moves: others, warning: interruptedMoveWarning(move) };

  if (note.type === 'node-down' || (note.type === 'client-state' && note.state === 'CLOSED')) {
    return { moves: others, warning: null };
  }

  if (note.type !== 'client-state' || note.state !== 'CONNECTED' || !move.hasDialed) return { moves, warning: null };

  const hasArrived = note.server === move.server;
  return { moves: others, warning: hasArrived ? null : missedMoveWarning(move, 'ended on another server') };
}

/** Call this when the run ends. A client that a lagging server refused may still be waiting to try the next one. */
export function unfinishedMoveWarning(move: PendingMove): RunWarning | null {
  if (move.fault !== null) return interruptedMoveWarning(move);
  return move.wasServerBehind ? missedMoveWarning(move, `left ${move.line.value.client} disconnected`) : null;
}

/**
 * Returns null unless a fault came before the client had arrived. A script moves a client with `async` so that a fault
 * can interrupt it.
 */
function interruptedMoveWarning({ line, fault }: PendingMove): RunWarning | null {
  if (fault === null || line.async === true) return null;

  const text = `"${line.text}" hadn't finished when "${fault.text}" began. Add "${arrivalLine(line)}" after the move`;
  return { kind: 'too-early', text, place: line.place, advisedLines: [lineAfter(line, arrivalLine(line))] };
}

function missedMoveWarning({ line, wasServerBehind }: PendingMove, outcome: string): RunWarning {
  const { client, to } = line.value;
  const problem = wasServerBehind
    ? `${to} was behind the client`
    : `${to} couldn't be reached or wasn't accepting clients`;
  const ready = wasServerBehind ? `same tree on ${to === 'leader' ? 'all' : `leader, ${to}`}` : `${to} serving`;

  const advice = `Add "until: ${ready}" before the move, and "${arrivalLine(line)}" after it`;
  const alternative = `If that's intended, add "until: ${client} is connected to all except ${to}" instead`;
  return {
    kind: 'too-early',
    text: `"${line.text}" ${outcome}, because ${problem}. ${advice}. ${alternative}`,
    place: line.place,
    advisedLines: [lineBefore(line, `until: ${ready}`), lineAfter(line, arrivalLine(line))],
  };
}

function arrivalLine({ value: { client, to } }: MoveLine): string {
  return `until: ${client} is connected to ${to}`;
}

/**
 * Whether the script checks where the client ends up, or expects a refusal, before its next fault. It then can't pass
 * by mistake.
 */
function checksOutcome({ lines, document }: Scenario, move: MoveLine): boolean {
  if ((document.expect ?? []).some((entry) => REFUSAL_NOTES.includes(valueAt(entry, ['trace', 'note'])))) return true;

  const later = lines.slice(lines.indexOf(move) + 1);
  const end = later.findIndex(({ verb }) => isFaultVerb(verb) && verb !== 'move');
  const conditions = later
    .slice(0, end === -1 ? undefined : end)
    .flatMap((line) => (line.verb === 'until' || line.verb === 'check' ? line.value : []))
    .flatMap(splitConditions)
    .map(parseCondition);

  return conditions.some((condition) => {
    if (condition?.is === 'noted') return REFUSAL_NOTES.includes(condition.match.note);
    return condition?.is === 'connected-to' && condition.client === move.value.client;
  });
}
