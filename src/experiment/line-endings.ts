/** Reduces what a run's lines did to the few facts that an experiment compares. */

import { shortenMiddle } from '../base/text.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { describeReply, type LineProgress, type ReplyNote } from '../simulation/line-observer.ts';
import type { ExpectationResult } from '../simulation/outcome.ts';
import { listFinalExpectations, type RunResult } from '../simulation/result.ts';
import type { Run } from '../simulation/run-scenario.ts';
import type { RunWarning } from '../simulation/warnings/warning.ts';
import { keyOfPath } from './written-lines.ts';

/**
 * The turns of one written line that ended alike in one run. A line that only acts has none, unless something went
 * wrong.
 */
export interface LineEnding {
  readonly key: string;
  readonly kind: 'reply' | 'wait' | 'other';
  /** Such as `ok`, `"v1"`, `NONODE`, `met`, or `timed out`. */
  readonly text: string;
  /** `error`: a request failed, and its line expects nothing. `allowed`: an expectation under `may-miss` wasn't met. */
  readonly verdict: 'ok' | 'met' | 'allowed' | 'error' | 'failed';
  /**
   * For the first of these turns: the reply or condition that it expected, and what explains its failure. Either may be
   * ''.
   */
  readonly expected: string;
  readonly detail: string;
  readonly count: number;
  /** Duration of the longest turn. */
  readonly tookUs: number;
}

export const NOT_REACHED = 'not reached';
export const TIMED_OUT = 'timed out';
export const ALREADY_TRUE = 'already true';

const REPLY_LENGTH_MAX = 48;
/** Further successful replies of one line are only counted, so that a long `repeat` leaves a small outcome. */
const REPLIES_MAX = 8;

type Turn = Omit<LineEnding, 'key' | 'count'>;

export const PLAIN_TURN: Turn = { kind: 'other', text: '', verdict: 'ok', expected: '', detail: '', tookUs: 0 };

export function listLineEndings(
  { scenario }: Run,
  progress: ReadonlyMap<ScriptLine, LineProgress>,
  result: RunResult,
): LineEnding[] {
  const failures = new Map(
    result.expectations.flatMap((each) => (each.ok ? [] : [[each.place, each] as const])).reverse(),
  );
  const unchecked = result.warnings.filter(({ kind }) => kind === 'unchecked-failure');
  const byLine = new Map<string, LineEnding[]>();
  for (const line of scenario.lines) {
    const warning = unchecked.find(({ place }) => isSamePlace(place, line.place));
    const turn = describeTurn(line, progress.get(line), failures.get(line.place), warning);
    const key = keyOfPath(line.path.slice(0, -1));
    if (turn !== null) byLine.set(key, withTurn(byLine.get(key) ?? [], key, turn));
  }

  const expectations = listFinalExpectations(scenario, result).flatMap((own, i) =>
    own === undefined ? [] : [{ ...describeCheck(own.ok ? undefined : own), key: keyOfPath(['expect', i]), count: 1 }],
  );
  return [...[...byLine.values()].flat(), ...expectations];
}

function isSamePlace(a: RunWarning['place'], b: RunWarning['place']): boolean {
  return a.line === b.line && a.column === b.column;
}

function withTurn(endings: readonly LineEnding[], key: string, turn: Turn): LineEnding[] {
  const indexOf = (text: string): number =>
    endings.findIndex((each) => each.text === text && each.verdict === turn.verdict);
  const isExtra = endings.length >= REPLIES_MAX && turn.kind === 'reply' && indexOf(turn.text) === -1;
  const text = isExtra && turn.verdict !== 'error' && turn.verdict !== 'failed' ? 'other replies' : turn.text;
  const known = endings[indexOf(text)];
  if (known === undefined) return [...endings, { ...turn, key, text, count: 1 }];
  return endings.with(indexOf(text), { ...known, count: known.count + 1, tookUs: Math.max(known.tookUs, turn.tookUs) });
}

function describeTurn(
  line: ScriptLine,
  progress: LineProgress | undefined,
  failure: ExpectationResult | undefined,
  warning: RunWarning | undefined,
): Turn | null {
  if (progress === undefined) {
    return { ...PLAIN_TURN, text: NOT_REACHED, ...(failure && { verdict: 'failed', detail: failure.found }) };
  }

  const { status, reply, startedAt, at } = progress;
  const tookUs = at - startedAt;
  if (line.verb === 'check') return describeCheck(failure);

  if (line.verb === 'operation' && reply !== null) {
    const text = shortenMiddle(failure === undefined ? abbreviateReply(reply) : describeReply(reply), REPLY_LENGTH_MAX);
    const turn: Turn = { ...PLAIN_TURN, kind: 'reply', text, tookUs };
    if (failure !== undefined) return { ...turn, verdict: 'failed', expected: line.expect?.join(' or ') ?? '' };
    if (line.expect !== undefined) return { ...turn, verdict: 'met' };
    return status === 'done' || warning === undefined
      ? turn
      : { ...turn, verdict: 'error', detail: warning.cause ?? '' };
  }

  if (status === 'timed-out') {
    const detail = failure?.found.replace(/^timed out(?:; )?/, '') ?? '';
    return { ...PLAIN_TURN, text: TIMED_OUT, verdict: failure === undefined ? 'ok' : 'failed', detail, tookUs };
  }

  if (failure !== undefined) return { ...PLAIN_TURN, text: 'failed', verdict: 'failed', detail: failure.found };
  if (status === 'waiting') return { ...PLAIN_TURN, text: line.verb === 'until' ? 'still waiting' : 'no reply' };

  if (line.verb === 'until') {
    return { ...PLAIN_TURN, kind: 'wait', text: status === 'done' ? 'met' : ALREADY_TRUE, verdict: 'met', tookUs };
  }

  return null;
}

function describeCheck(failure: ExpectationResult | undefined): Turn {
  if (failure === undefined) return { ...PLAIN_TURN, text: 'met', verdict: 'met' };
  return {
    ...PLAIN_TURN,
    text: 'not met',
    verdict: failure.mayMiss === true ? 'allowed' : 'failed',
    expected: failure.text,
    detail: failure.found,
  };
}

/** Leaves out what the line itself says, and the version of a write, so that like replies are counted together. */
export function abbreviateReply(reply: ReplyNote): string {
  const text = describeReply(reply);
  if (reply.error !== 'OK') return text;

  if (reply.type === 'client-sequence-done') {
    return ['ls-recursive', 'listquota'].includes(reply.command.op) ? text : 'ok';
  }

  const { operation, result } = reply;
  if (result?.op === 'getData') return result.data === null ? 'ok' : text.replace(/ \(version \d+\)$/, '');
  if (result === null || result.op === 'setData' || result.op === 'setACL') return 'ok';
  if (!('path' in result) || result.path === null) return text;
  return 'path' in operation && operation.path === result.path ? 'ok' : result.path;
}
