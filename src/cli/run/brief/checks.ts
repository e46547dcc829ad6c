/** Puts the results of a script's waits and checks, and of its expectations, into the narration. */

import { notesOf } from '../../../actions/note.ts';
import { formatCount } from '../../../base/english.ts';
import { escapeControlChars } from '../../../base/text.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { parseThreshold } from '../../../scenario/workloads/measurement-names.ts';
import type { LineObserver } from '../../../simulation/line-observer.ts';
import { failsRun, type ExpectationResult } from '../../../simulation/outcome.ts';
import { listFinalExpectations, type RunResult } from '../../../simulation/result.ts';
import type { Run } from '../../../simulation/run-scenario.ts';
import { formatAmount, formatMeasurement } from '../../../text/measurements.ts';
import type { CheckMark, NarratedLine } from '../narrated-line.ts';

/** A shorter wait is clear from the times of its neighbors. */
export const LONG_WAIT_US = 1_000_000;
const MET_LISTED_MAX = 5;

/**
 * Returns a function that takes the lines of each event. A request's reply gets its mark, and any other result a line
 * of its own.
 */
export function makeCheckMarker(
  { scenario, monitor }: Run,
  { progress }: LineObserver,
): (ensemble: Ensemble, lines: NarratedLine[]) => NarratedLine[] {
  const indexes = new Map(scenario.lines.map(({ place }, i) => [place, i]));
  let seen = 0;
  return ({ world: { record } }, lines) => {
    const decided = monitor.outcome.decided.slice(seen);
    seen += decided.length;
    const verdicts = new Map<number, CheckMark>();
    for (const { place, ok } of decided) {
      const index = indexes.get(place);
      if (index !== undefined && verdicts.get(index) !== '✗') verdicts.set(index, ok ? '✓' : '✗');
    }

    // A timed line has no verdict.
    for (const note of notesOf(record)) {
      if (note.type === 'script' && scenario.lines[note.line]?.measure !== undefined && note.what !== 'entered') {
        verdicts.set(note.line, note.what === 'reached' ? '✓' : '!');
      }
    }

    let marked = lines;
    for (const [scriptLine, mark] of verdicts) {
      const line = scenario.lines[scriptLine];
      const own = line && progress.get(line);
      if (line === undefined || own === undefined) continue;

      const reply = marked.findIndex(({ note }) => note !== null && note === own.reply);
      if (reply !== -1) {
        marked = marked.map((each, i) => (i === reply ? { ...each, mark, scriptLine } : each));
        continue;
      }

      const tookUs = own.at - own.startedAt;
      const took = `${own.status === 'timed-out' ? 'timed out after ' : ''}${formatAmount('us', tookUs)}`;
      const isTimed = tookUs >= LONG_WAIT_US || own.status === 'timed-out' || line.measure !== undefined;
      const text = escapeControlChars(`${line.text}${isTimed ? ` (${took})` : ''}`);
      const check: NarratedLine = {
        event: record.id,
        at: record.at,
        subject: '',
        note: null,
        text,
        reasons: [],
        mark,
        scriptLine,
      };

      marked = [...marked.filter(({ note }) => note?.type !== 'script'), check];
    }

    return marked;
  };
}

/** The entries under `expect`. If many were met, they're only counted. */
export function listEndChecks({ scenario }: Run, result: RunResult): NarratedLine[] {
  const all = listFinalExpectations(scenario, result).filter((each) => each !== undefined);
  const met = all.filter(({ ok }) => ok);
  const lineOf = (mark: CheckMark, text: string): NarratedLine => ({
    event: Infinity,
    at: Infinity,
    subject: '',
    note: null,
    text,
    reasons: [],
    mark,
  });

  const describe = (expectation: ExpectationResult): NarratedLine => {
    const measured = result.measurements.find(({ name }) => name === parseThreshold(expectation.text)?.name);
    const text = escapeControlChars(
      expectation.text + (measured === undefined ? '' : ` (${formatMeasurement(measured)})`),
    );
    return lineOf(expectation.ok ? '✓' : failsRun(expectation) ? '✗' : '!', text);
  };
  if (met.length <= MET_LISTED_MAX) return all.map(describe);
  return [
    lineOf('✓', `${formatCount(met.length)} expectations were met`),
    ...all.filter(({ ok }) => !ok).map(describe),
  ];
}
