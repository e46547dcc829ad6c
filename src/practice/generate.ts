/** Sets problems without end. Each aims at one wrong rule: it's drawn again until only that rule gives its wrong answer. */

import type { ProblemKind } from '../scenario/problem-kinds.ts';
import { drawHistory } from './draw-history.ts';
import { drawLogs, drawUnsafeMajority } from './draw-logs.ts';
import { drawReads } from './draw-reads.ts';
import { makeDraws, type Draws } from './draws.ts';
import { poseEntries, WRONG_FATES } from './entries.ts';
import { poseHistory, WRONG_VALUES } from './history.ts';
import { listMisconceptions, type Problem } from './problem.ts';
import { poseReads, READS_MISTAKES } from './reads-problem.ts';
import { poseWinners, WINNERS_RULES } from './winners.ts';

interface Aim {
  readonly rule: string;
  readonly draw: (draws: Draws) => Problem;
}

const AIMS: Readonly<Record<ProblemKind, readonly Aim[]>> = {
  winners: WINNERS_RULES.map((rule) => ({ rule, draw: (draws) => poseWinners(drawLogs(draws)) })),
  entries: WRONG_FATES.map(({ rule, outcome }) => ({
    rule,
    draw: (draws) => poseEntries(rule === 'majority-is-safe' ? drawUnsafeMajority(draws) : drawLogs(draws), outcome),
  })),
  reads: READS_MISTAKES.map(({ rule }) => ({ rule, draw: (draws) => poseReads(drawReads(draws)) })),
  history: WRONG_VALUES.map(({ rule }) => ({ rule, draw: (draws) => poseHistory(drawHistory(draws)) })),
};

/** With fewer, guessing pays, and more don't fit on a small screen. */
const CHOICES = { min: 4, max: 7 };

/** Random ticks earn up to a third in a lopsided problem, so only one in this many is kept. */
const LOPSIDED_ODDS = 3;

/** The same kind, number, and secret always give the same problem. Practice has no secret. */
export function generateProblem(kind: ProblemKind, number: number, secret = ''): Problem {
  const draws = makeDraws(`${kind} ${number} ${secret}`);
  const { rule, draw } = draws.pick(AIMS[kind]);

  for (;;) {
    const problem = draw(draws);
    if (!isFair(problem) || !catches(problem, rule)) continue;
    if (!isLopsided(problem) || draws.oneIn(LOPSIDED_ODDS)) return problem;
  }
}

/** Ticking nothing must be wrong, and ticking everything far from right. */
function isFair({ choices }: Problem): boolean {
  if (choices.length < CHOICES.min || choices.length > CHOICES.max) return false;

  const possible = choices.filter(({ can }) => can).length;
  return possible > 0 && 4 * possible <= 3 * choices.length;
}

/** Whether one choice differs from all the others. */
function isLopsided({ choices }: Problem): boolean {
  const possible = choices.filter(({ can }) => can).length;
  return possible === 1 || possible === choices.length - 1;
}

function catches(problem: Problem, rule: string): boolean {
  const aimed = problem.misconceptions.find((each) => each.rule === rule);
  return aimed !== undefined && listMisconceptions(problem, aimed.ticks).length === 1;
}
