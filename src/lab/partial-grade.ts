/**
 * Decides whether a grade had enough runs to include every kind that its lab has. With fewer, even full points say
 * little.
 */

import type { Grade } from './grade.ts';
import { ROUND_RUNS } from './hidden-settings.ts';
import { isApplicationLab, isCodeLab, isProgramLab, PRACTICE_HUNT_RUNS, type Lab } from './lab.ts';
import { PRACTICE_SEEDS } from './replicated-log/plan.ts';

export interface PartialGrade {
  readonly runs: number;
  readonly runsNeeded: number;
}

/** Returns null for a whole grade. `runs` is the number that was asked for. */
export function findPartialGrade(lab: Lab, runs: number, { hidden }: Pick<Grade, 'hidden'>): PartialGrade | null {
  const runsNeeded = hidden?.runsNeeded ?? countRunsNeeded(lab);
  return runs < runsNeeded ? { runs, runsNeeded } : null;
}

/** Random faults have no list of kinds, so a lab with those needs as many runs as a student's `npm test` makes. */
function countRunsNeeded(lab: Lab): number {
  if (isProgramLab(lab)) return PRACTICE_SEEDS;
  if (isApplicationLab(lab)) return PRACTICE_HUNT_RUNS;
  if (!isCodeLab(lab)) return 0;

  const isScripted = lab.grounds.every((setting) => typeof setting === 'function');
  return isScripted ? lab.grounds.length : Math.max(lab.grounds.length, ROUND_RUNS);
}
