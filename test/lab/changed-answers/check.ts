// Grades a changed answer with only the practice runs, and compares that with a long hunt.

import { requireLab } from '../../../src/cli/lab/lab-directory.ts';
import { taskForLab } from '../../../src/lab/directory/load.ts';
import { ROUND_RUNS } from '../../../src/lab/hidden-settings.ts';
import { PRACTICE_HUNT_RUNS, PRACTICE_RUNS } from '../../../src/lab/lab.ts';
import { gradeInSandbox } from '../../../src/lab/sandbox/grade-task.ts';
import type { Harm } from '../../../src/lab/worst-failure.ts';
import type { ChangedAnswer } from './changes.ts';
import { huntLong } from './long-hunt.ts';

export interface CheckedAnswer {
  readonly points: number;
  /**
   * The worst failure that the points stand for. An answer that never works, or that fails in lab 5, scores like an
   * unsafe one.
   */
  readonly graded: Harm | null;
  /** What the grader got wrong; null if nothing. */
  readonly gap: string | null;
}

/** The most points for the hidden runs that an unsafe answer can keep. */
const UNSAFE_POINTS_MAX: Readonly<Record<string, number>> = { vote: 10, sync: 10 };

const PRACTICE_RUNS_BY_LAB: Readonly<Record<string, number>> = { lock: PRACTICE_RUNS, repair: PRACTICE_HUNT_RUNS };

export async function checkAnswer(
  { lab: id, source, isRewrite }: ChangedAnswer,
  huntRuns: number,
  seeds = PRACTICE_RUNS_BY_LAB[id] ?? ROUND_RUNS,
): Promise<CheckedAnswer> {
  const lab = requireLab(id, 'test');
  const { starter: _, ...task } = taskForLab(lab);
  const { points, marks } = await gradeInSandbox({
    ...task,
    source,
    file: `${id}.ts`,
    seed: 0,
    seeds,
    isPractice: true,
  });

  // A file that doesn't load has only one item.
  const hidden = marks[task.scenarios.length] ?? { points: 0, of: 1 };
  const isWorst = hidden.points <= (UNSAFE_POINTS_MAX[id] ?? 0);
  const graded = hidden.points === hidden.of ? null : isWorst ? 'unsafe' : 'stuck';
  if (isRewrite) return { points, graded, gap: points === 100 ? null : 'a rewrite lost points' };

  // The grader has a failing run as its proof, and no hunt can find anything worse.
  if (graded === 'unsafe') return { points, graded, gap: null };
  const found = huntLong(id, source, huntRuns);
  const isMissed = found !== null && (graded === null || found.harm === 'unsafe');
  return { points, graded, gap: isMissed ? `the hunt's run ${found.seed} is ${found.harm}` : null };
}
