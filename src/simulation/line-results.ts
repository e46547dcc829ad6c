/** Runs a scenario to find out what each script line did and which expectations fail, for the notes in the editor's margin. */
import { isControlVerb } from '../actions/catalog.ts';
import { notesOf, type EventNote } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { parseCondition } from '../scenario/condition.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { describeResult } from '../text/narration/operations.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { scriptStateOf } from './driver.ts';
import { conditionHolds } from './conditions/evaluate-condition.ts';
import { buildRunResult } from './result.ts';
import type { Run } from './run-scenario.ts';
import type { ScenarioSimulation } from './scenario-checker.ts';
import { advanceSimulation, openSimulation } from './simulation.ts';
import { listWarnings } from './warnings/list-warnings.ts';
import { endingOf } from '../measurements/requests.ts';

/**
 * waiting: the line hadn't ended when the run did. rejected: its request failed. unknown: its request was sent, but got no answer.
 * already-true: it waited for something that held before. no-effect: its action changed nothing.
 */
export type LineStatus = 'done' | 'waiting' | 'rejected' | 'unknown' | 'already-true' | 'no-effect';

export interface LineResult {
  /** Line of the file, from 1. */
  readonly line: number;
  /** Virtual time of the line's last step, in microseconds; null for an entry of `expect`. */
  readonly at: number | null;
  readonly status: LineStatus;
  /** The result of the line's request; '' for none. */
  readonly reply: string;
  /** What happened instead of the expected result; '' if nothing was expected or it happened. */
  readonly problem: string;
  readonly warning?: string;
}

interface Recorder {
  readonly results: Map<number, LineResult>;
  /** The line of each request that has no result yet. */
  readonly calls: Map<number, ScriptLine>;
  /** The line that the script entered last. */
  current: ScriptLine | undefined;
}

/** Lines that the run doesn't reach within `eventsMax` events have no result. */
export function lineResults(run: Run, eventsMax: number): LineResult[] {
  const recorder: Recorder = { results: new Map(), calls: new Map(), current: undefined };
  const simulation: ScenarioSimulation = openSimulation(run, (ensemble) => {
    for (const note of notesOf(ensemble.world.record)) recordNote(recorder, run.scenario.lines, ensemble, note);
  });
  const isOver = advanceSimulation(simulation, { events: eventsMax }) !== 'events';
  const { results } = recorder;
  for (const { place, ok, found } of isOver ? buildRunResult(run, simulation).expectations : simulation.monitor.outcome.decided) {
    const { line } = place;
    const known = results.get(line) ?? { line, at: null, status: 'done', reply: '', problem: '' };
    results.set(line, ok ? known : { ...known, problem: found });
  }
  for (const {
    place: { line },
    text,
  } of listWarnings(run, simulation, isOver))
    results.set(line, { line, at: null, status: 'done', reply: '', problem: '', ...results.get(line), warning: text });
  return [...results.values()];
}

function recordNote(recorder: Recorder, lines: readonly ScriptLine[], ensemble: Ensemble, note: EventNote): void {
  const { results, calls, current } = recorder;
  const { now, record } = ensemble.world;
  const set = ({ place: { line } }: ScriptLine, status: LineStatus, reply = ''): void =>
    void results.set(line, { line, at: now, status, reply, problem: '' });
  const statusOf = (line: ScriptLine): LineStatus | undefined => results.get(line.place.line)?.status;
  if (note.type === 'script') {
    const line = lines[note.line];
    if (note.what === 'entered' || note.what === 'done') recorder.current = line;
    if (line === undefined) return;
    if (note.what === 'entered') set(line, statusOnEntry(ensemble, line));
    else if (note.what === 'reached' && line.verb === 'until' && statusOf(line) === 'waiting') set(line, 'done');
  } else if (note.type === 'acted' && record.actor === 'driver' && current !== undefined) {
    if (note.action.type === 'invoke') calls.set(note.action.call, current);
    else if (note.applied && statusOf(current) === 'no-effect') set(current, 'done');
  } else if (note.type === 'client-returned' || note.type === 'client-sequence-done') {
    const line = calls.get(note.call);
    if (line?.verb !== 'operation' || isSequence(line.operation) !== (note.type === 'client-sequence-done')) return;
    set(line, replyStatus(note), describeResult(note.error, 'result' in note ? note.result : null));
  }
}

function statusOnEntry(ensemble: Ensemble, line: ScriptLine): LineStatus {
  if (line.verb === 'operation') return 'waiting';
  if (line.verb !== 'until') return isControlVerb(line.verb) ? 'done' : 'no-effect';
  const condition = parseCondition(line.value);
  return condition !== null && conditionHolds(ensemble, condition, scriptStateOf(ensemble.world)) ? 'already-true' : 'waiting';
}

function replyStatus(note: Extract<EventNote, { readonly type: 'client-returned' | 'client-sequence-done' }>): LineStatus {
  return ({ confirmed: 'done', failed: 'rejected', unknown: 'unknown' } as const)[endingOf(note, true).outcome];
}
