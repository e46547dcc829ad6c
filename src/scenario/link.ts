/**
 * Links to a run: everything needed to repeat it, as the fragment of a URL. The page and the command line use the same
 * format: `#k=<check>&v=<format>-<engine>&s=<scenario>&seed=<seed>&e=<event>&h=<hash>&do=<clicks>`.
 *
 * `k` is a checksum of the rest. `s` names a scenario of the library, or holds `~` and the packed text of one; `t` may
 * hold that text instead. `do` holds packed clicks. `seed`, `preset`, `mutate`, `mode` and `until` override the head of
 * the file. `timing=simple` gives that timing to a scenario that names none, as an earlier engine's version does.
 *
 * `e` is the selected event, and `h` the hash of the trace there. `m` holds shortened hashes at earlier events. `step`
 * is the position in a lesson, and so is `lesson` in older links, with other numbers. `at` is the clock's time if it's
 * after the event's, and `head` is a later event that the run has reached. `by` lists the clicks that were made by hand
 * and the periods of chaos, as in `0.1.4000000-9000000`. `own=1` says that the user wrote or opened the scenario, so
 * that the page judges its `expect` with the clicks.
 *
 * Packed text is base64url of UTF-8, usually after a raw deflate. The caller must unpack it, because browsers inflate
 * asynchronously and this layer is synchronous.
 */

import { hashString } from '../base/hash.ts';
import type { ManualAction, ActionOrigins } from './click.ts';

/** Version of the link format. Raise it when older versions would misread new links. */
export const FORMAT = 1;

/** Every field of a link. Writing any other is a type error. */
export const FIELDS = [
  'k',
  'v',
  's',
  't',
  'seed',
  'preset',
  'mutate',
  'mode',
  'until',
  'timing',
  'e',
  'h',
  'm',
  'at',
  'head',
  'by',
  'own',
  'step',
  'lesson',
  'do',
] as const;
type Field = (typeof FIELDS)[number];

/** Number of hash digits stored for each checkpoint. */
const CHECKPOINT_HASH_DIGITS = 4;
const CHECKPOINT_COUNT = 16;
/** Largest size of an unpacked part, in bytes. */
export const UNPACKED_BYTES_MAX = 1_000_000;

/** Settings that override those in the scenario file. */
export interface LinkOverrides {
  readonly seed?: string;
  readonly preset?: string;
  readonly mutate?: readonly string[];
  readonly mode?: string;
  readonly until?: string;
}

export interface LinkViewState {
  readonly choices: LinkOverrides;
  /** Number of the selected event; null for none. */
  readonly event: number | null;
  /** Virtual microseconds. */
  readonly time?: number;
  readonly head?: number;
  readonly origins?: ActionOrigins | undefined;
  readonly isOwn?: boolean;
  /** Hash of the trace at `event`; null if unknown. */
  readonly hash: string | null;
  /** First digits of the trace's hash at each event of `checkpointEvents`. They show where another run diverges. */
  readonly marks: readonly string[];
  /** Position in the lesson, which only the page uses (web/run/lesson-progress.ts); null for none. */
  readonly lesson: string | null;
  /** Version of Zablab that made the link; null if unknown. */
  readonly engine: string | null;
}

export interface NamedScenario {
  readonly name: string;
  /** Whether it runs with simple timing, unless its text names another. */
  readonly hasSimpleTiming?: boolean;
}

export interface RunLink extends LinkViewState {
  /** Name of a scenario in the library, or the text of a scenario. */
  readonly scenario: NamedScenario | { readonly text: string };
  readonly clicks: readonly ManualAction[];
}

/** Returns the parts of a link that must be packed; null for those that it does not have. */
export function partsToPack({ scenario, clicks }: RunLink): {
  readonly text: string | null;
  readonly clicks: string | null;
} {
  return {
    text: 'text' in scenario ? scenario.text : null,
    clicks: clicks.length === 0 ? null : clicks.map(({ after, at, line }) => `${after} ${at} ${line}`).join('\n'),
  };
}

export function formatLinkFragment(
  link: RunLink,
  packed: { readonly text: string | null; readonly clicks: string | null },
): string {
  const { scenario, choices, event, hash, marks, origins, lesson, engine } = link;
  const { seed, preset, mutate, mode, until } = choices;
  const fields: (readonly [Field, string | null | undefined])[] = [
    ['v', `${FORMAT}-${encodeURIComponent(engine ?? '')}`],
    ['s', 'name' in scenario ? encodeURIComponent(scenario.name).replaceAll('%2F', '/') : `~${packed.text ?? ''}`],
    ['seed', encoded(seed)],
    ['preset', encoded(preset)],
    ['mutate', encoded(mutate?.join(','))],
    ['mode', encoded(mode)],
    ['until', encoded(until)],
    ['timing', 'name' in scenario && scenario.hasSimpleTiming === true ? 'simple' : null],
    ['e', event === null ? null : String(event)],
    ['h', hash],
    ['m', marks.length === 0 ? null : marks.join('')],
    ['at', link.time?.toString()],
    ['head', link.head?.toString()],
    ['by', origins && [...origins.own, ...origins.chaos.map((period) => period.join('-'))].join('.')],
    ['own', link.isOwn === true ? '1' : null],
    ['step', encoded(lesson ?? undefined)],
    ['do', packed.clicks],
  ];

  const rest = fields
    .flatMap(([key, value]) => (value === null || value === undefined ? [] : [`${key}=${value}`]))
    .join('&');
  return `#k=${computeChecksum(withoutLesson(rest))}&${rest}`;
}

/** Returns evenly spaced events before the selected one. The link stores a shortened trace hash for each. */
export function checkpointEvents(event: number): number[] {
  const step = Math.ceil(event / CHECKPOINT_COUNT);
  return Array.from({ length: CHECKPOINT_COUNT - 1 }, (_, i) => step * (i + 1)).filter((at) => at < event);
}

export function shortenHash(hash: string): string {
  return hash.slice(0, CHECKPOINT_HASH_DIGITS);
}

function encoded(text: string | undefined): string | null {
  return text === undefined ? null : encodeURIComponent(text);
}

/** The checksum leaves out the position in a lesson, so that people can edit it. Older links include it. */
export function withoutLesson(rest: string): string {
  return rest.replace(/&(?:step|lesson)=[^&]*/, '');
}

export function computeChecksum(rest: string): string {
  return hashString(rest).toString(36);
}
