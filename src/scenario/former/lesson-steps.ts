/**
 * Converts the step numbers in a link's `lesson` field and in older browser storage to the steps that the lessons have
 * today. Those numbers count steps that have since been cut, and the oldest also count steps that have been merged.
 */

/**
 * Where an old lesson step is now. start: part of `step`. end: the conclusion of `step`. before: replaced by the
 * challenge at `step`.
 */
interface StepPlace {
  readonly step: number;
  readonly at: 'start' | 'end' | 'before';
}

/**
 * For each old step, its new number, with `+` for `end` and `!` for `before`. The number of steps today follows the
 * slash.
 */
const PLACES: Readonly<Record<string, string>> = {
  'lessons/01-the-machine-in-both-pairs': '1 2 3 4 5 5+ 6 7 / 8',
  'lessons/02-one-two-done': '1 1 2 3 4 4+ 5 6! / 6',
  'lessons/03-did-it-happen': '1 1 2 3 3+ 4 5 6 6+ 7 / 8',
  'lessons/04-who-gets-the-crown': '1 1 2 3 4 5 6 6+ 7+ / 8',
  'lessons/05-two-crowns': '1 2 3 4 5 5+ 6 7 / 8',
  'lessons/06-a-fourth-for-free': '1 2 3 4 4 5 6 7! / 7',
  'lessons/07-lightning': '1 2 2+ 3 4 5 5+ 6! / 6',
  'lessons/08-bob-in-the-rain': '1 2 2+ 3 3+ 4 5 5+ 6! / 6',
  'lessons/09-a-flag-that-flies-once': '1 2 3 4 5 5 6 6+ 6+ / 7',
  'lessons/10-bobs-chair': '1 1 2 3 4 5 6 7 8! / 8',
  'lessons/11-the-table-by-the-window': '1 2 3 4 5 6 6+ 7 / 8',
  'lessons/12-the-day-they-forgot': '1 2 3 4 4+ 5 6! / 6',
  'lessons/13-now-you': '1 2 3 4 5 6 6+ 6+ / 6',
};

/** Returns undefined for a lesson whose steps haven't moved. */
export function releasedSteps(
  name: string | null,
): { readonly places: readonly StepPlace[]; readonly steps: number } | undefined {
  const id = name?.replace(/^earlier\//, 'lessons/') ?? '';
  if (!Object.hasOwn(PLACES, id)) return undefined;
  const [places = '', steps] = PLACES[id]?.split(' / ') ?? [];
  return { places: places.split(' ').map(parsePlace), steps: Number(steps) };
}

function parsePlace(text: string): StepPlace {
  return { step: Number.parseInt(text, 10), at: text.endsWith('+') ? 'end' : text.endsWith('!') ? 'before' : 'start' };
}

const CUT_STEPS: ReadonlyMap<string | null, readonly number[]> = new Map([
  ['lessons/an-epoch-nobody-led', [7]],
  ['earlier/an-epoch-nobody-led', [7]],
  ['lessons/why-not-paxos', [2, 6]],
  ['lessons/a-cafe-in-every-city', [7, 8, 9]],
]);

/** A step that was cut leads to the next one. */
export function fromStoredStep(id: string | null, stored: number): number {
  return stored - (CUT_STEPS.get(id) ?? []).filter((cut) => cut < stored).length;
}

/**
 * Converts a `lesson` field to a `step` field, which web/run/lesson-progress.ts describes. `step-3`, and progress
 * without the lines left, are from before steps were merged.
 */
export function convertLessonField(text: string, id: string | null): string {
  const [, prefix, number] = /^(step-)?([1-9]\d?)$/.exec(text) ?? [];
  if (number === undefined) return convertProgress(text, id);

  const place = prefix === undefined ? undefined : releasedSteps(id)?.places[Number(number) - 1];
  if (place === undefined) return String(fromStoredStep(id, Number(number)));
  return place.at === 'end' ? `${place.step}-end` : String(place.step);
}

function convertProgress(text: string, id: string | null): string {
  const [head = '', answer, right, since, ...begun] = text.split('.');
  if (begun.length === 0) return text;

  const hasLinesLeft = head.includes('-');
  const places = hasLinesLeft ? undefined : releasedSteps(id)?.places;
  const resumed = places === undefined ? withoutCutSteps(begun, id) : withMergedSteps(begun, places);
  if (resumed === null) return 'left';

  const state = resumed.isOver ? ['over-0', -1, -1] : [hasLinesLeft ? head : `${head}-0`, answer, right];
  return [...state, since, ...resumed.begun].join('.');
}

/** The events at which today's steps began, and whether the reader resumes at the end of the last one. */
interface Resumption {
  readonly begun: readonly string[];
  readonly isOver: boolean;
}

/** A challenge needs its setup, so progress that it has replaced resumes at the end of the step before it. */
function withMergedSteps(begun: readonly string[], places: readonly StepPlace[]): Resumption | null {
  const place = places[begun.length - 1];
  if (place === undefined) return null;

  const steps = place.at === 'before' ? place.step - 1 : place.step;
  return {
    begun: begun.filter((_, i) => places[i]?.step !== places[i - 1]?.step).slice(0, steps),
    isOver: place.at !== 'start',
  };
}

/** Progress in a step that was cut resumes at the end of the step before it. */
function withoutCutSteps(begun: readonly string[], id: string | null): Resumption {
  const cut = CUT_STEPS.get(id) ?? [];
  return { begun: begun.filter((_, i) => !cut.includes(i + 1)), isOver: cut.includes(begun.length) };
}
