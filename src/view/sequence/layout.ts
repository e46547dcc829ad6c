/** Spaces a sequence chart's lines, so that their names don't touch and the words keep at least half of the width. */

import type { ChartLine } from './lines.ts';

export interface SequenceLayout {
  /** The room of each line, in pixels. */
  readonly widths: readonly number[];
  readonly width: number;
  readonly x: (line: number) => number;
  /** What stands above each line: its name, or only its server's ID. */
  readonly headings: readonly string[];
  /** Whether symbols stand for words such as "observer", which would be clipped. */
  readonly hasSymbols: boolean;
}

const PITCH = { dense: 20, least: 27, most: 96 } as const;
/** With this many servers, the lines move closer, and with one more, they're headed by their IDs. */
const DENSE_SERVERS = 5;
/** The width of the word above a name, in the name's larger letters. */
const CAPTION_LETTERS = { observer: 7, paused: 5.4, down: 4.4, leader: 0, server: 0, client: 0 } as const;
const NAME_WIDTH_MAX = 64;
/** Enough for the longest row of an ordinary takeover, with the margins. */
const WORDS_WIDTH = 262;
const LINES_SHARE_MAX = 0.5;
/** Many servers have longer labels, so their captions get less. */
const DENSE_SHARE_MAX = 0.4;

export function layOutSequence(lines: readonly ChartLine[], room: number): SequenceLayout {
  const servers = lines.filter(({ role }) => role !== 'client').length;
  const leastPitch = servers < DENSE_SERVERS ? PITCH.least : PITCH.dense;
  const pitch = Math.max(leastPitch, Math.min(PITCH.most, Math.min(room - WORDS_WIDTH, room * 0.45) / lines.length));
  const isNumbered = servers > DENSE_SERVERS && pitch < PITCH.least;
  const headings = lines.map(({ name, sid }) => (isNumbered && sid !== null ? String(sid) : name));

  const roomFor = (letters: number): number => Math.max(pitch, Math.min(NAME_WIDTH_MAX, letters * 6.5 + 5));
  const forHeadings = headings.map((heading) => roomFor(Math.max(...heading.split(' ').map((word) => word.length))));
  const forCaptions = lines.map(({ role }, i) => Math.max(forHeadings[i] ?? 0, roomFor(CAPTION_LETTERS[role])));
  const hasSymbols =
    isNumbered || sum(forCaptions) > room * (servers < DENSE_SERVERS ? LINES_SHARE_MAX : DENSE_SHARE_MAX);
  const wanted = hasSymbols ? forHeadings : forCaptions;

  const scale = Math.min(1, (room * LINES_SHARE_MAX) / sum(wanted));
  const widths = wanted.map((width) => 2 * (scale < 1 ? Math.floor((width * scale) / 2) : Math.round(width / 2)));
  return {
    widths,
    width: sum(widths),
    x: (line) => sum(widths.slice(0, line)) + (widths[line] ?? 0) / 2,
    headings,
    hasSymbols,
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
