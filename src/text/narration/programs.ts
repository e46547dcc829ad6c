/** Narration for what clients' programs do. */

import { joinWithAnd } from '../../base/english.ts';
import type { ProgramNote } from '../../programs/note.ts';
import type { CallOutcome, FailureKind, ProgramWarning, Report, SourceLine } from '../../programs/program.ts';
import type { NarrationTable } from './zab.ts';

const JSON_SHOWN_MAX = 120;

export function sourceLineText({ file, line }: SourceLine): string {
  return `${file}:${line}`;
}

export function describeReport(values: Report): string {
  return joinWithAnd(values.map(([name, value]) => `${name} ${value === '' ? '""' : value}`));
}

/** Describes a failure in the past tense, to follow the client's name. */
export function describeProgramFailure(kind: FailureKind, message: string, place: SourceLine | null): string {
  const clauses = {
    assertion: `failed an assertion${atLine(place)}:`,
    exception: `didn't catch an error${atLine(place)}:`,
    limit: `reached a limit of Zablab's sandbox and was stopped${atLine(place)} because it`,
  };
  return `${clauses[kind]} ${message}`;
}

/** Describes a warning in the past tense, to follow the client's name. */
export function describeProgramWarning({ cause, message, place }: ProgramWarning): string {
  const at = atLine(place);
  return {
    rejection: `had an unhandled rejection${at}: ${message}`,
    measure: `had an error in a measured request${at}: ${message}`,
    request: `made a malformed request${at}: ${message}`,
    'stat-field': `read undefined${at}, because ${message}`,
    'ended-watch': `kept waiting${at} after its watch on ${message} had ended with its session. Use untilChange, which also returns when the session ends`,
  }[cause];
}

export function describeCallOutcome(outcome: CallOutcome): string {
  if ('reply' in outcome) return outcome.reply === '' ? 'ok' : shorten(outcome.reply);
  return `${outcome.code} (${outcome.message})`;
}

export function atLine(place: SourceLine | null): string {
  return place === null ? '' : ` at ${sourceLineText(place)}`;
}

function shorten(json: string): string {
  return json.length > JSON_SHOWN_MAX ? `${json.slice(0, JSON_SHOWN_MAX)}…` : json;
}

function withMessage(json: string): string {
  return json === '' ? '' : ` with ${shorten(json)}`;
}

export const PROGRAM_NARRATION: NarrationTable<ProgramNote> = {
  'program-started': (n) => `runs ${n.entry}()`,
  'program-requested': (n) => `makes a request${atLine(n.place)}`,
  'program-reported': (n) => `reports ${describeReport(n.values)}`,
  'program-logged': (n) => `prints: ${n.text}`,
  'program-failed': (n) => describeProgramFailure(n.kind, n.message, n.place),
  'program-warned': (n) => (n.isWithdrawn ? `resolves the warning${atLine(n.place)}` : describeProgramWarning(n)),
  'program-asserted': (n) => `checks the assertion${atLine(n.place)} for the first time`,
  'call-sent': (n) => `calls ${n.peer}${withMessage(n.message)}`,
  'call-received': (n) => `receives ${n.peer}'s call${withMessage(n.message)}`,
  'call-answered': (n) => `answers ${n.peer}: ${describeCallOutcome(n.outcome)}`,
  'call-ended': (n) => `call ${n.peer} → ${describeCallOutcome(n.outcome)}`,
  'measure-began': (n) => `begins a request of ${n.workload}`,
  'measure-ended': (n) =>
    n.error === null ? 'completes a measured request' : `fails a measured request with ${n.error}`,
};
