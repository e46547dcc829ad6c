/** Formats a run as text, one line per note, for the terminal and for golden files. */

import type { EventNote } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../ensemble/names.ts';
import { isBackgroundNote } from '../measurements/background.ts';
import type { MeasurementState } from '../measurements/state.ts';
import { describeRequests, type OutcomeCounts } from '../text/measurements.ts';
import { narrateLatestEvent } from '../text/narration/event-lines.ts';
import { needsSubject, type NarrationLevel } from '../text/narration/narrate.ts';

export interface TranscriptLine {
  readonly event: number;
  readonly at: number;
  /** Name of the node that made the note; empty if the sentence has its own subject. */
  readonly subject: string;
  /** Null for a line that sums up the requests of a workload. */
  readonly note: EventNote | null;
  readonly text: string;
}

/** Returns the lines of the latest event at this level of detail. */
export function latestTranscriptLines(
  ensemble: Ensemble,
  level: NarrationLevel,
  names: NameLookup = makeNameLookup(ensemble),
  isShown?: (note: EventNote) => boolean,
): TranscriptLine[] {
  const { record } = ensemble.world;
  const lines: TranscriptLine[] = [];
  for (const { note, text } of narrateLatestEvent(ensemble, level, names, isShown)) {
    const subject = needsSubject(note) ? names.node(record.node) : '';
    lines.push({ event: record.id, at: record.at, subject, note, text });
  }
  return lines;
}

export interface Transcriber {
  /** Returns the lines of the latest event, after the monitor has seen it. */
  readonly next: (ensemble: Ensemble) => TranscriptLine[];
  /** Returns the lines for the requests that ended after the last narrated event. */
  readonly finish: () => TranscriptLine[];
}

interface Counts extends OutcomeCounts {
  readonly errors: ReadonlyMap<string, number>;
}

interface Fold {
  /** The counts that earlier lines have covered, and the counts now. */
  readonly told: Counts;
  readonly counts: Counts;
  readonly event: number;
  readonly at: number;
}

const NO_OUTCOMES: Counts = { confirmed: 0, failed: 0, unknown: 0, lost: 0, errors: new Map() };

/**
 * Narrates a run. At the level `story`, the requests that a workload finishes between two narrated events share one
 * line. With `countsOnRequest`, that line waits for a call of `finish`, which may come at any time.
 */
export function makeTranscriber(
  measurements: MeasurementState,
  level: NarrationLevel,
  names: NameLookup,
  { countsOnRequest = false } = {},
): Transcriber {
  const folds = new Map<string, Fold>();
  const finish = (): TranscriptLine[] => {
    const untold = [...folds]
      .filter(([, { told, counts }]) => told !== counts)
      .sort(([, a], [, b]) => a.event - b.event);
    for (const [name, fold] of untold) folds.set(name, { ...fold, told: fold.counts });
    return untold.map(([name, { told, counts, event, at }]) => ({
      event,
      at,
      subject: '',
      note: null,
      text: describeRequests(
        name,
        told,
        counts,
        [...counts.errors].flatMap(([error, count]) => (count === told.errors.get(error) ? [] : error)),
      ),
    }));
  };
  const next = (ensemble: Ensemble): TranscriptLine[] => {
    const { id: event, at, notes } = ensemble.world.record;
    if (level === 'detail' || measurements.workloads.size === 0 || notes.length === 0) {
      return latestTranscriptLines(ensemble, level, names);
    }

    const own = latestTranscriptLines(
      ensemble,
      level,
      names,
      (note) => !isBackgroundNote(measurements.background, note),
    );

    const folded = own.length === 0 || countsOnRequest ? [] : finish();
    for (const [name, { outcomes, errors }] of measurements.workloads) {
      const { told = NO_OUTCOMES, counts = NO_OUTCOMES } = folds.get(name) ?? {};
      if (
        outcomes.confirmed !== counts.confirmed ||
        outcomes.failed !== counts.failed ||
        outcomes.unknown !== counts.unknown ||
        outcomes.lost !== counts.lost
      ) {
        folds.set(name, { told, counts: { ...outcomes, errors: new Map(errors) }, event, at });
      }
    }

    return [...folded, ...own];
  };
  return { next, finish };
}

/** Formats a line as time in seconds, subject and sentence, such as ` 1.204 s3 is now the leader of epoch 1`. */
export function formatTranscriptLine(line: Pick<TranscriptLine, 'at' | 'subject' | 'text'>): string {
  const ms = Math.floor(line.at / 1000);
  const time = `${Math.floor(ms / 1000)}.${String(ms % 1000).padStart(3, '0')}`.padStart(8);
  return line.subject === '' ? `${time}  -- ${line.text}` : `${time}  ${line.subject.padEnd(6)} ${line.text}`;
}
