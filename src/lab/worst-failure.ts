/** Scores the hidden runs of labs 1 and 3 by their worst failure, however rare it is. */

import type { PropertyId } from '../properties/catalog.ts';
import type { PropertyReport } from '../properties/checker.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { LAB_TEXT } from '../text/labs.ts';
import type { HiddenRunSetting } from './lab.ts';

/** An unsafe run loses or corrupts data. Any other failure only keeps servers or clients from their work. */
export type Harm = 'unsafe' | 'stuck';

export interface RunVerdict {
  readonly seed: number;
  readonly setting: HiddenRunSetting;
  /** Null if the run passed. */
  readonly harm: Harm | null;
  /** The message if the student's code itself failed. */
  readonly error: string | null;
}

interface WorstFailure {
  /** The share of the hidden runs' points that the submission keeps. */
  readonly share: number;
  /** The runs that do the worst harm. Scripted ones come first, because they have a name and need no minimizing. */
  readonly runs: readonly RunVerdict[];
  readonly summary: string;
}

/** The invariants that a run can violate with its data intact. */
const PROGRESS_PROPERTIES: readonly PropertyId[] = [
  'I-LIVE',
  'I-BOOT',
  'I-CODE',
  'I-EXP',
  'I-CAUSE',
  'I-WORK',
  'I-TIME',
  'I-STUCK',
  'I-LEASE',
];

/**
 * The situations that an answer handles earn up to this share, and being safe earns as much again. A stuck answer thus
 * gets at most 70 points, and the most wasteful one that works, which always sends a SNAP, gets 72.
 */
const PARTIAL_SHARE = 0.2;

/** The harm of a failed run that violated these invariants, which may be none. */
export function harmOf(violated: readonly PropertyReport[]): Harm {
  return violated.every(({ id }) => PROGRESS_PROPERTIES.includes(id)) ? 'stuck' : 'unsafe';
}

/** Returns null if every run passed. */
export function weighFailures(verdicts: readonly RunVerdict[]): WorstFailure | null {
  const isUnsafe = verdicts.some(({ harm }) => harm === 'unsafe');
  const runs = verdicts
    .filter(({ harm }) => harm === (isUnsafe ? 'unsafe' : 'stuck'))
    .toSorted((a, b) => Number(isScripted(b)) - Number(isScripted(a)));
  const [first] = runs;
  if (first === undefined) return null;

  const scripted = verdicts.filter(isScripted);
  const situations = countSettings(scripted);
  const handled = situations - countSettings(scripted.filter(({ harm }) => harm !== null));

  // An answer that never works would otherwise earn points for being safe.
  const share = handled === 0 ? 0 : PARTIAL_SHARE * (handled / situations + (isUnsafe ? 0 : 1));
  const example =
    typeof first.setting === 'function' ? parseScenario(first.setting(first.seed), 'hidden.yaml').document.name : null;
  return { share, runs, summary: LAB_TEXT.worstFailure(isUnsafe, handled, situations, example) };
}

const isScripted = ({ setting }: RunVerdict): boolean => typeof setting === 'function';
const countSettings = (verdicts: readonly RunVerdict[]): number => new Set(verdicts.map(({ setting }) => setting)).size;
