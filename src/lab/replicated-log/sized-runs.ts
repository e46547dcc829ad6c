/**
 * Repeats the scripts of steps 5 and 6 with a log that's sized for the student's program. With short logs alone, its
 * batch size or compaction threshold would decide whether faulty code runs at all. A first run measures when it
 * compacts, and the others start just before that. A seed encodes the size, so it repeats the same script after the
 * program has changed.
 */

import { assignRoles, sendPuts } from './script-commands.ts';
import { awaitFirstLeader, C1, scriptedRun, type ScriptedRun } from './script-steps.ts';
import { SCRIPTED_RUNS } from './scripted-runs.ts';
import type { RunOutcome } from './state.ts';

export const FIRST_SIZED_SEED = 40_000_000_000_000;

/**
 * The positions of each step's scripts, in the order in which they're sized. Those in which a leader repairs a
 * conflicting log come first, because its length matters most there.
 */
const POSITIONS: Readonly<Record<number, readonly number[]>> = {
  5: [3, 4, 10, 2, 5, 0, 1, 6, 7, 8, 9],
  6: [10, 6, 9, 0, 1, 2, 3, 4, 5, 7, 8, 11, 12],
};

/** Decimal place values of the fields in a seed. The last two digits are the script's position in its step. */
const PLACE = { round: 100_000, writes: 100 } as const;
const ROUNDS = 10_000_000;

/**
 * The size for a program that doesn't compact by then. It exceeds the usual batch sizes, and is about what step 7's
 * disk holds.
 */
const WRITES_MAX = 130;
/**
 * A step's scripts share this many writes in each round, so longer logs get fewer scripts. That keeps them under a
 * tenth of a grade's time.
 */
const WRITES_PER_ROUND = 200;

/** The limit is long enough for a leader that sends entries only with its heartbeats. */
const awaitFilledLog = { do: 'finish', clients: [C1], limitMs: 20_000 } as const;

const MEASUREMENT = scriptedRun('a client fills the log', 3, awaitFirstLeader(), sendPuts(C1, WRITES_MAX), {
  ...awaitFilledLog,
  orUntil: 'compact',
});

/** Returns the seed of the step's measuring run, if it has one. That's a seed whose size is 0. */
export function measuringSeeds(step: number, first: number): number[] {
  return step in POSITIONS ? [seedOf(first, 0, 0)] : [];
}

/**
 * Returns the seeds of the scripts that are sized from this run; none unless it's a measuring run. `rounds` may be a
 * fraction.
 */
export function sizedSeeds(measured: RunOutcome, first: number, rounds: number): number[] {
  const { step, seed } = measured.plan;
  if (!measuringSeeds(step, first).includes(seed)) return [];

  const writes = writesBeforeCompaction(measured);
  const positions = POSITIONS[step]?.slice(0, Math.floor(WRITES_PER_ROUND / writes)) ?? [];
  const seeds = Array.from({ length: Math.ceil(rounds) }, (_, n) =>
    positions.map((position) => seedOf(first + n, writes, position)),
  );
  return seeds.flat().slice(0, Math.ceil(positions.length * rounds));
}

/** Returns the run that a seed encodes; null if it encodes none. */
export function sizedRunFor(step: number, seed: number): ScriptedRun | null {
  const code = seed - FIRST_SIZED_SEED;
  if (!(step in POSITIONS) || code < 0 || code >= ROUNDS * PLACE.round) return null;

  const writes = Math.floor((code % PLACE.round) / PLACE.writes);
  if (writes === 0) return MEASUREMENT;

  const script = SCRIPTED_RUNS[step - 1]?.[code % PLACE.writes];
  return script === undefined ? null : withFilledLog(script, writes);
}

function seedOf(round: number, writes: number, position: number): number {
  return FIRST_SIZED_SEED + (round % ROUNDS) * PLACE.round + writes * PLACE.writes + position;
}

/** Returns the most writes after which a new leader can still commit one more without compacting. */
function writesBeforeCompaction({ entries, attempts, firstCompaction }: RunOutcome): number {
  if (firstCompaction === null) return WRITES_MAX;

  const writes = attempts.findLast((attempt) => attempt.entries <= firstCompaction)?.n ?? 0;
  const actions = entries.slice(0, firstCompaction + 1).flatMap((entry) => entry.actions);
  const index = Math.max(0, ...actions.map((action) => (action.do === 'apply' ? action.index : 0)));

  // The next leader will add as many entries of its own as the first one did.
  const noOps = Math.max(0, index - writes);
  return Math.max(1, Math.min(WRITES_MAX, writes - noOps - 2));
}

/**
 * Replaces the script's own puts, which only lengthen the log. The roles are assigned afterward, in case the leader
 * changes meanwhile.
 */
function withFilledLog(script: ScriptedRun, writes: number): ScriptedRun {
  const cues = script.cues.filter((cue) => cue.do !== 'ask' || cue.op !== 'put');
  const filled = cues.toSpliced(cues.indexOf(assignRoles), 0, sendPuts(C1, writes), awaitFilledLog);
  return scriptedRun(`${script.about}, after a client has filled the log`, script.servers, filled);
}
