/** Maps the step numbers in links and bookmarks to the steps that the lessons have today. */

/**
 * Where an old lesson step is now. start: part of `step`. end: the conclusion of `step`. before: replaced by the
 * challenge at `step`.
 */
export interface StepPlace {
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

/** Steps that were cut. Links and saved progress still count them, so a stored number keeps its meaning. */
const CUT_STEPS: ReadonlyMap<string | null, readonly number[]> = new Map([
  ['lessons/an-epoch-nobody-led', [7]],
  ['earlier/an-epoch-nobody-led', [7]],
  ['lessons/why-not-paxos', [2, 6]],
  ['lessons/a-cafe-in-every-city', [7, 8, 9]],
]);

export function isCutStep(id: string | null, stored: number): boolean {
  return CUT_STEPS.get(id)?.includes(stored) === true;
}

export function toStoredStep(id: string | null, step: number): number {
  return (CUT_STEPS.get(id) ?? []).reduce((stored, cut) => (cut <= stored ? stored + 1 : stored), step);
}

/** A step that was cut leads to the next one. */
export function fromStoredStep(id: string | null, stored: number): number {
  return stored - (CUT_STEPS.get(id) ?? []).filter((cut) => cut < stored).length;
}
