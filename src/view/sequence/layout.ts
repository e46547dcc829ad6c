/** Spaces a sequence chart's lines, so that their names don't touch and the words keep most of the width. */
import type { ChartLine } from './lines.ts';

export interface SequenceLayout {
  /** The room of each line, in pixels. */
  readonly widths: readonly number[];
  readonly width: number;
  readonly x: (line: number) => number;
}

const PITCH = { least: 27, most: 96 } as const;
/** The width of the word above a name, in the name's larger letters. */
const CAPTION_LETTERS = { observer: 7, paused: 5.4, down: 4.4, leader: 0, server: 0, client: 0 } as const;
const NAME_WIDTH_MAX = 64;
/** Enough for the longest row of an ordinary takeover, with the margins. */
const WORDS_WIDTH = 262;
const LINES_SHARE_MAX = 0.55;

export function layOutSequence(lines: readonly ChartLine[], room: number): SequenceLayout {
  const pitch = Math.max(PITCH.least, Math.min(PITCH.most, Math.min(room - WORDS_WIDTH, room * 0.45) / lines.length));
  const wanted = lines.map(({ name, role }) => {
    const letters = Math.max(CAPTION_LETTERS[role], ...name.split(' ').map((word) => word.length));
    return Math.max(pitch, Math.min(NAME_WIDTH_MAX, letters * 6.5 + 5));
  });

  const scale = Math.min(1, (room * LINES_SHARE_MAX) / sum(wanted));
  const widths = wanted.map((width) => 2 * Math.round((width * scale) / 2));
  return { widths, width: sum(widths), x: (line) => sum(widths.slice(0, line)) + (widths[line] ?? 0) / 2 };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
