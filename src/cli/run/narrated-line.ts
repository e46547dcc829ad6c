/** A line of a run's narration, and how it's printed. */

import type { EventNote } from '../../actions/note.ts';
import { escapeControlChars } from '../../base/text.ts';
import { formatTranscriptLine, type TranscriptLine } from '../../simulation/transcript.ts';
import type { Colors } from '../io/terminal.ts';

/** `!` stands for a warning, or for a miss that the scenario allows. */
export type CheckMark = '✓' | '✗' | '!';

/** Plain data, so that a long narration can be compressed. `at` is Infinity for what's checked at the end. */
export interface NarratedLine extends TranscriptLine {
  /** Set for the line about the bug, which no note records. */
  readonly isStrike?: true;
  /** Printed below the line. */
  readonly reasons: readonly string[];
  /** The result of a script line or an expectation. It precedes a line without a subject, and follows any other. */
  readonly mark?: CheckMark;
  /** Index of the script line that `mark` is about. */
  readonly scriptLine?: number;
  /** For a commit, the type of its transaction. */
  readonly txnType?: string;
  /** Index of the block of script lines whose row can stand for this line. */
  readonly block?: number;
  /** Set for the place of that row. */
  readonly isRow?: boolean;
}

const REASON_INDENT = ' '.repeat(17);
const END = '     end  ';

const FAILURE_NOTES: ReadonlySet<EventNote['type']> = new Set<EventNote['type']>([
  'node-down',
  'refused-to-start',
  'bad',
  'left-role',
  'client-expired',
  'session-expired',
]);
const SUCCESS_NOTES: ReadonlySet<EventNote['type']> = new Set<EventNote['type']>([
  'established',
  'learner-acked-newleader',
  'client-session',
]);

/** Returns the line and its reasons, each with a line break. */
export function formatNarratedLine(line: NarratedLine, colors: Colors): string {
  return [
    paint(line, colors),
    ...line.reasons.map((why) => colors.dim(`${REASON_INDENT}${escapeControlChars(why)}`)),
    '',
  ].join('\n');
}

/** The time is dim and the name bold. Failures are red, successes green. */
function paint(line: NarratedLine, colors: Colors): string {
  const { at, subject, note, text, mark } = line;
  const start = at === Infinity ? END : formatTranscriptLine({ at, subject, text: '' });
  const [, time = '', name = ''] = /^(\s*\S+ {2})(.*)$/.exec(start) ?? [];
  if (mark !== undefined) {
    const color = { '✓': colors.green, '✗': colors.red, '!': colors.yellow }[mark];
    return (
      colors.dim(time) + (subject === '' ? `${color(mark)} ${text}` : `${colors.bold(name)}${text} ${color(mark)}`)
    );
  }

  if (note === null && line.isStrike !== true) return colors.dim(start + text);
  const color =
    note === null || FAILURE_NOTES.has(note.type) ? colors.red : SUCCESS_NOTES.has(note.type) ? colors.green : String;
  return colors.dim(time) + (subject === '' ? colors.yellow(name + text) : colors.bold(name) + color(text));
}
