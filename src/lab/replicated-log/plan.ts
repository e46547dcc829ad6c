/**
 * The plan of a run, drawn from a seed: operations of the clients, faults and network quality. It is plain data, so
 * that shrinking can remove parts of it. Times are in milliseconds.
 */

import { assert } from '../../base/assert.ts';
import { drawBelow, makeKey, streamOf } from '../../base/random.ts';
import type { FaultSchedule } from '../lab.ts';
import { uniqueWriteValue } from './clients.ts';
import type { ScriptedRun } from './script-steps.ts';
import { RESTART_RUNS } from './scripted-restarts.ts';
import { SCRIPTED_RUNS } from './scripted-runs.ts';
import { FIRST_SEARCH_SEED, recordingSeeds, SEARCH_STEP, searchRunFor } from './search/cases.ts';
import { measuringSeeds, sizedRunFor } from './sized-runs.ts';
import { LOG_LAB_STEPS } from './steps.ts';

export interface PlannedOperation {
  readonly op: 'get' | 'put' | 'append';
  readonly key: string;
  /** Value to write; empty for a get. */
  readonly value: string;
  /** Pause between the previous answer and this operation. */
  readonly after: number;
  /** Whether the operation waits until all faults have ended. */
  readonly isLate: boolean;
}

/**
 * A point in a server's work at which a fault can strike.
 *
 * - `now`: immediately.
 * - `write`: right after the server's next disk write.
 * - `request`: the same, for a write that answers a client's request.
 * - `send`: right after its next message.
 * - `commit`: right after it applies an entry that no server has applied before.
 * - `answer`: after its next complete response that includes a write.
 * - `lead`: right after it becomes leader.
 * - `timeout`: right after a message that a timer made it send.
 * - `ack`: right after a message in a response that also writes, in either order.
 * - `compact`: right after the first write of a response that frees disk space.
 * - `snapshot`: right after it loads a snapshot.
 */
export type FaultPoint =
  | 'now'
  | 'write'
  | 'request'
  | 'send'
  | 'commit'
  | 'answer'
  | 'lead'
  | 'timeout'
  | 'ack'
  | 'compact'
  | 'snapshot';

export interface PlannedFault {
  /**
   * `slow`: messages to the server arrive after it has given up waiting for them, as the plan's `slow` says. Its own
   * messages are as fast as before.
   */
  readonly do: 'crash' | 'cut' | 'slow';
  /** Time of the fault, counted from the start of the run or from the event that `led` names. */
  readonly at: number;
  /** n: the time counts from the n-th time that a server becomes leader. null: it counts from the start. */
  readonly led: number | null;
  /**
   * Affected servers. `leader` is the server that began to lead last, `follower` another one that runs. `all but the
   * former leader` spares the one that led before. For a cut, they form one side of the partition.
   */
  readonly who: 'leader' | 'follower' | 'leader and another' | 'all but the former leader' | readonly number[];
  /** Time until the crashed server restarts or the cut heals. `relay`: the server restarts when the next one crashes. */
  readonly lasts: number | 'relay';
  readonly moment: FaultPoint;
}

export interface LogRunPlan {
  /** Number of the lab's step, from 1. */
  readonly step: number;
  readonly seed: number;
  readonly servers: number;
  /** Range of message latencies. */
  readonly delay: readonly [least: number, most: number];
  /** Range of latencies of messages to a slow server. */
  readonly slow: readonly [least: number, most: number];
  /** Lost messages per thousand. */
  readonly lost: number;
  /** Duplicated messages per thousand. */
  readonly twice: number;
  /** Time at which all faults end; Infinity if they end with the script. */
  readonly calm: number;
  readonly clients: readonly (readonly PlannedOperation[])[];
  readonly faults: readonly PlannedFault[];
  /** The script of a scripted run, which has no `faults` and decides what its clients send; null for a random run. */
  readonly script: ScriptedRun | null;
  readonly disk: number;
}

/** Random draws that depend only on the seed, a subject and a number. Removing a fault therefore changes no other draw. */
export interface SeededDraws {
  readonly between: (subject: string, n: number, least: number, most: number) => number;
  readonly isIn: (percent: number, subject: string, n: number) => boolean;
  readonly pick: <T>(list: readonly T[], subject: string, n: number) => T;
}

export function makeSeededDraws(seed: number): SeededDraws {
  const key = makeKey(`log ${seed}`);
  const below = (subject: string, n: number, count: number): number => drawBelow(key, streamOf(subject), n, count);
  return {
    between: (subject, n, least, most) => least + below(subject, n, most - least + 1),
    isIn: (percent, subject, n) => below(subject, n, 100) < percent,
    pick: (list, subject, n) => {
      const picked = list[below(subject, n, list.length)];
      assert(picked !== undefined, 'picks from a list that has something');
      return picked;
    },
  };
}

/** Kinds of runs. All except `anything` target particular bugs that random faults rarely reveal. */
type Flavor =
  | 'anything'
  | 'voters'
  | 'unfinished'
  | 'deposed'
  | 'late'
  | 'overdue'
  | 'minority'
  | 'relay'
  | 'unsynced'
  | 'again'
  | 'rivals';

/** The kinds of runs that each step cycles through, for steps that have more than one. */
const FLAVORS: Readonly<Record<number, readonly Flavor[]>> = {
  3: ['voters', 'minority', 'voters', 'overdue', 'voters', 'anything', 'voters', 'overdue'],
  5: ['anything', 'anything', 'deposed', 'anything', 'minority', 'deposed'],
  // Step 6 cycles through 20 kinds of runs: the same ten twice, except that the fourth is `anything` and then `rivals`.
  6: (['anything', 'rivals'] as const).flatMap((fourth): readonly Flavor[] => [
    ...(['again', 'relay', 'voters', fourth, 'late', 'again', 'unsynced', 'minority', 'again', 'unfinished'] as const),
  ]),
};

function flavorOf(step: number, seed: number): Flavor {
  return FLAVORS[step]?.[seed % (FLAVORS[step]?.length ?? 1)] ?? 'anything';
}

const DELAYS: Readonly<Record<Flavor, readonly [number, number] | null>> = {
  anything: null,
  voters: [1, 90],
  unfinished: null,
  deposed: null,
  late: [1, 50],
  overdue: [1, 5],
  minority: [1, 5],
  relay: [1, 5],
  unsynced: [1, 5],
  again: [1, 30],
  rivals: [1, 15],
};

/**
 * Latencies of messages to a slow server. SLOW exceeds the election timeouts that programs commonly use. With
 * VERY_SLOW, a leader that loses its epoch may already lead again when an old message arrives.
 */
const SLOW = [150, 500] as const;
const VERY_SLOW = [600, 1000] as const;

/**
 * Time at which all faults end, in milliseconds. Runs that repeat the same faults with several leaders or servers use
 * LONG_FAULTS_END_MS.
 */
const FAULTS_END_MS = 4000;
const LONG_FAULTS_END_MS = 12_000;

/**
 * Duplicated messages per thousand in runs where a partition separates two of five servers. Programs that count
 * messages instead of senders take the duplicates for a majority.
 */
const HIGH_DUPLICATION_RATE = 300;

/**
 * Seeds from this one on select scripted runs, and smaller ones select random runs. Consecutive seeds cycle through the
 * kinds of runs.
 */
export const FIRST_SCRIPTED_SEED = 10_000_000_000_000;

/**
 * Seeds from this one up to the search's select the runs around a restart. The last two digits are the run's position
 * in its step.
 */
export const FIRST_RESTART_SEED = 15_000_000_000_000;
const RESTART_POSITIONS = 100;
const RESTART_ROUNDS = 1_000_000_000;

/** Seeds from this one on up to the sized scripts' select an instructor's schedules. */
const FIRST_SCHEDULE_SEED = 30_000_000_000_000;

/** With this many `--runs`, grading includes every kind of run at least once. */
export const PRACTICE_SEEDS = 200;

/**
 * The seeds of a step's runs. The scripted ones come first, in the order in which they're defined, because their traces
 * are the easiest to read. The search and the run that sizes the scripts come last, and each of their seeds stands for
 * many runs.
 */
export function seedsForStep(
  step: number,
  first: number,
  seeds: number,
  schedules: readonly FaultSchedule[] = [],
): number[] {
  const from = (start: number, count: number): number[] =>
    Array.from({ length: Math.ceil(count) }, (_, n) => start + n);
  const rounds = seeds / PRACTICE_SEEDS;
  const cycle = (start: number, kinds: number, times: number): number[] =>
    kinds === 0 ? [] : from(Math.ceil((start + first) / kinds) * kinds, kinds * times);
  return [
    ...cycle(FIRST_SCRIPTED_SEED, SCRIPTED_RUNS[step - 1]?.length ?? 0, rounds),
    ...restartSeeds(step, first, rounds),
    ...cycle(FIRST_SCHEDULE_SEED, schedules.filter((each) => each.step === step).length, Math.ceil(rounds)),
    ...from(first, (seeds * (LOG_LAB_STEPS[step - 1]?.share ?? 0)) / 100),
    ...(step === SEARCH_STEP ? recordingSeeds(first, rounds) : []),
    ...measuringSeeds(step, first),
  ];
}

function restartSeeds(step: number, first: number, rounds: number): number[] {
  const count = RESTART_RUNS[step]?.length ?? 0;
  return Array.from({ length: Math.ceil(count * rounds) }, (_, i) => {
    const round = (first + Math.floor(i / count)) % RESTART_ROUNDS;
    return FIRST_RESTART_SEED + round * RESTART_POSITIONS + (i % count);
  });
}

function scriptFor(step: number, seed: number, schedules: readonly FaultSchedule[]): ScriptedRun | undefined {
  if (seed < FIRST_SCRIPTED_SEED) return undefined;
  if (seed >= FIRST_RESTART_SEED && seed < FIRST_SEARCH_SEED) return RESTART_RUNS[step]?.[seed % RESTART_POSITIONS];

  const sized = sizedRunFor(step, seed);
  if (sized !== null) return sized;

  const own =
    seed < FIRST_SCHEDULE_SEED ? [] : schedules.filter((each) => each.step === step).map(({ script }) => script);
  const scripts = own.length > 0 ? own : (SCRIPTED_RUNS[step - 1] ?? []);
  return (step === SEARCH_STEP ? searchRunFor(seed) : null) ?? scripts[seed % scripts.length];
}

export function generateRunPlan(step: number, seed: number, schedules: readonly FaultSchedule[] = []): LogRunPlan {
  const about = LOG_LAB_STEPS[step - 1];
  assert(about !== undefined, () => `step ${step} of the log lab`);
  const script = scriptFor(step, seed, schedules);
  if (script !== undefined) {
    const network = { delay: [1, 5], slow: SLOW, lost: 0, twice: 0 } as const;
    const clients = about.ops === 0 ? [] : [[], [], []];
    return {
      step,
      seed,
      servers: script.servers,
      ...network,
      calm: Infinity,
      clients,
      faults: [],
      script,
      disk: about.disk,
    };
  }

  const draws = makeSeededDraws(seed);
  const flavor = flavorOf(step, seed);
  const servers =
    flavor === 'anything' ? draws.pick(about.servers, 'size', 0) : flavor === 'minority' || flavor === 'again' ? 5 : 3;
  const isWild = about.lost > 0 && draws.isIn(50, 'wild', 0);
  return {
    step,
    seed,
    servers,
    delay: DELAYS[flavor] ?? (isWild ? [1, 30] : [1, 5]),
    slow: flavor === 'again' ? VERY_SLOW : SLOW,
    lost: isWild ? about.lost : 0,
    twice: flavor === 'minority' ? HIGH_DUPLICATION_RATE : isWild ? Math.floor(about.lost / 2) : 0,
    calm: flavor === 'overdue' || flavor === 'again' ? LONG_FAULTS_END_MS : FAULTS_END_MS,
    clients:
      about.ops === 0
        ? []
        : [0, 1, 2].map((client) =>
            generateOperations(client, flavor === 'rivals' ? RIVAL_OPS : about.ops, step, flavor, draws),
          ),
    faults: generateFaults(step, flavor, servers, draws),
    script: null,
    disk: about.disk,
  };
}

/** A plan with a good network, which leaves all faults and requests to the student. */
export function makeManualPlan(servers: number): LogRunPlan {
  return { ...generateRunPlan(SEARCH_STEP, FIRST_SCRIPTED_SEED), seed: 1, servers, script: null };
}

export const isManualPlan = ({ script, calm }: LogRunPlan): boolean => script === null && calm === Infinity;

/** Number of operations of each client that never pauses. */
const RIVAL_OPS = 40;
/** Step 7 has more operations than the disk can hold, so that programs must take snapshots. */
const SNAPSHOT_STEP = 7;

function generateOperations(
  client: number,
  count: number,
  step: number,
  flavor: Flavor,
  { between, isIn, pick }: SeededDraws,
): PlannedOperation[] {
  const of = `c${client + 1}`;
  const kinds =
    step === SNAPSHOT_STEP ? (['put', 'get', 'put'] as const) : (['get', 'append', 'append', 'get', 'put'] as const);
  const ops = Array.from({ length: count }, (_, i): PlannedOperation => {
    const op = client === 0 && flavor === 'deposed' ? 'get' : pick(kinds, `${of} op`, i);
    // Busy and quiet periods alternate. Some bugs appear only when a leader receives no requests.
    const isBusy = step === SNAPSHOT_STEP || flavor === 'rivals' || isIn(60, `${of} pause`, i);
    const after = isBusy ? between(`${of} after`, i, 0, 25) : between(`${of} after`, i, 100, 900);
    return {
      op,
      key: pick(['x', 'x', 'y'], `${of} key`, i),
      value: uniqueWriteValue(op, client, i + 1),
      after,
      isLate: false,
    };
  });
  return [...ops, { op: 'get', key: client === 0 ? 'y' : 'x', value: '', after: 0, isLate: true }];
}

function generateFaults(step: number, flavor: Flavor, servers: number, draws: SeededDraws): PlannedFault[] {
  const times = (count: number, make: (led: number) => readonly PlannedFault[]): PlannedFault[] =>
    Array.from({ length: count }, (_, i) => make(i + 1)).flat();
  if (flavor === 'voters') return times(8, (led) => voterFaults(led, servers, draws));
  if (flavor === 'unfinished') return times(10, (led) => [unfinishedFault(led, draws)]);
  if (flavor === 'late') return times(8, (led) => lateFaults(led, servers, draws));
  if (flavor === 'overdue') return lateVoteFaults(servers, draws);
  if (flavor === 'minority') return times(6, (led) => minorityFaults(led, step, draws));
  if (flavor === 'relay') return times(16, (led) => [figure8Fault(led)]);
  if (flavor === 'unsynced') return times(16, (led) => unsyncedFaults(led, draws));
  if (flavor === 'again') return times(20, (led) => reelectionFaults(led, draws));
  if (flavor === 'rivals') return rivalFaults(servers, draws);
  if (flavor === 'deposed') return times(3, (led) => [deposedFault(led, draws)]);

  const [least, most] = LOG_LAB_STEPS[step - 1]?.faults ?? [0, 0];
  return Array.from({ length: draws.between('faults', 0, least, most) }, (_, i) =>
    randomFault(i, step, servers, draws),
  );
}

function randomFault(i: number, step: number, servers: number, { between, isIn, pick }: SeededDraws): PlannedFault {
  const { faults, kinds } = LOG_LAB_STEPS[step - 1] ?? { faults: [0, 0], kinds: [] };
  const isAimed = servers > 1 && isIn(60, 'aimed', i);
  const isLed = isAimed || (servers > 1 && isIn(60, 'led', i));
  const led = isLed ? between('which', i, 1, faults[1]) : null;
  const at = isLed ? between('soon', i, 0, 60) : between('at', i, 50, 3500);
  const lasts = isIn(40, 'short', i)
    ? between('lasts', i, 1, 10)
    : between('lasts', i, 200, step === SNAPSHOT_STEP ? 2500 : 1000);
  if (pick(kinds, 'fault', i) === 'crash') {
    const moment = pick(['now', 'write', 'answer', 'send'] as const, 'moment', i);
    return { do: 'crash', led, at, who: isAimed ? 'leader' : [between('victim', i, 0, servers - 1)], lasts, moment };
  }

  const first = between('half', i, 0, servers - 1);
  const half = Array.from({ length: Math.floor(servers / 2) }, (_, n) => (first + n) % servers);
  return { do: 'cut', led, at, who: isIn(50, 'alone', i) ? 'leader' : half, lasts: 200 + lasts, moment: 'now' };
}

/**
 * The leader crashes briefly, so that several candidates stand for election. Then a server crashes briefly after it has
 * voted.
 */
function voterFaults(led: number, servers: number, { between, isIn }: SeededDraws): PlannedFault[] {
  const at = between('soon', led, 5, 60);
  return [
    { do: 'crash', led, at, who: 'leader', lasts: between('lasts', led, 1, 40), moment: 'now' },
    {
      do: 'crash',
      led,
      at: at + 50,
      // The old leader has just restarted. Its election timer is therefore the last to expire, so it is likely to vote.
      who: isIn(70, 'old leader', led) ? 'leader' : [between('voter', led, 0, servers - 1)],
      lasts: between('blink', led, 1, 5),
      // Crashing at `send` also catches programs that never store their vote. They never reach `answer`, which needs a
      // disk write.
      moment: isIn(50, 'forgetful', led) ? 'send' : 'answer',
    },
  ];
}

/**
 * A partition separates two of five servers from the others. In step 3 the leader crashes as well, so that both sides
 * hold an election. In the other steps the leader is one of the two, and still receives requests.
 */
function minorityFaults(led: number, step: number, { between }: SeededDraws): PlannedFault[] {
  const at = between('soon', led, 20, 200);
  const lasts = between('alone', led, 700, 1300);
  if (step !== 3) return [{ do: 'cut', led, at, who: 'leader and another', lasts, moment: 'now' }];

  const first = between('first', led, 0, 4);
  return [
    { do: 'cut', led, at, who: [first, (first + between('second', led, 1, 4)) % 5], lasts, moment: 'now' },
    { do: 'crash', led, at: at + 1, who: 'leader', lasts: between('lasts', led, 20, 200), moment: 'now' },
  ];
}

/**
 * Messages to each server in turn are delayed. Votes for it then arrive during its next election, which another server
 * may have won.
 */
function lateVoteFaults(servers: number, { between }: SeededDraws): PlannedFault[] {
  return Array.from({ length: 10 }, (_, n): PlannedFault => {
    const who = [between('late one', n, 0, servers - 1)];
    return { do: 'slow', led: null, at: n * 1200, who, lasts: between('late', n, 600, 1100), moment: 'now' };
  });
}

/** Successive leaders crash with an entry that no other server has, or soon after their election. */
function unfinishedFault(led: number, { between, isIn }: SeededDraws): PlannedFault {
  const lasts = between('lasts', led, 300, 900);
  if (isIn(60, 'has written', led)) return { do: 'crash', led, at: 0, who: 'leader', lasts, moment: 'write' };
  return { do: 'crash', led, at: between('soon', led, 15, 120), who: 'leader', lasts, moment: 'now' };
}

/** Moments at which four leaders in a row crash. */
const FIGURE_8_CRASH_POINTS: readonly FaultPoint[] = ['request', 'write', 'commit', 'commit'];

/**
 * One of three servers is always down. Two leaders in a row crash with an entry that no other server has. The first
 * leader then leads again, copies its entry to another server, and crashes after applying it. The second leader returns
 * with its own entry. This is figure 8 of the Raft paper.
 */
function figure8Fault(led: number): PlannedFault {
  return {
    do: 'crash',
    led,
    at: 0,
    who: 'leader',
    lasts: 'relay',
    moment: FIGURE_8_CRASH_POINTS[(led - 1) % FIGURE_8_CRASH_POINTS.length] ?? 'write',
  };
}

/**
 * One of three servers is always down. The only follower crashes right after a message, and the leader after its next
 * commit. A follower that confirms an entry before it is on the disk then elects the next leader without that entry.
 */
function unsyncedFaults(led: number, { between }: SeededDraws): PlannedFault[] {
  const at = between('soon', led, 20, 150);
  return [
    { do: 'crash', led, at, who: 'follower', lasts: 1, moment: 'send' },
    { do: 'crash', led, at, who: 'leader', lasts: 'relay', moment: 'commit' },
  ];
}

/**
 * A leader is cut off with one of four other servers, which confirms entries that the next leader replaces. Then all
 * others crash, so that the former leader leads again. The confirmations of its first epoch are no longer true.
 */
function reelectionFaults(led: number, { between }: SeededDraws): PlannedFault[] {
  if (led % 2 === 0) {
    return [
      {
        do: 'crash',
        led,
        at: between('soon', led, 250, 350),
        who: 'all but the former leader',
        lasts: 100,
        moment: 'now',
      },
    ];
  }
  const cut: PlannedFault = {
    do: 'cut',
    led,
    at: 0,
    who: 'leader and another',
    lasts: between('alone', led, 350, 450),
    moment: 'now',
  };
  // For every second leader that's cut off, incoming messages are delayed until it leads again.
  return led % 4 === 1 ? [cut, { ...cut, do: 'slow' }] : [cut];
}

/**
 * A server misses entries and returns shortly before the leader crashes. It may then elect the next leader together
 * with a server that has confirmed these entries. Messages are slow.
 */
function lateFaults(led: number, servers: number, { between }: SeededDraws): PlannedFault[] {
  const at = between('soon', led, 20, 200);
  const away = between('away', led, 80, 300);
  return [
    { do: 'cut', led, at, who: [between('absent', led, 0, servers - 1)], lasts: away, moment: 'now' },
    {
      do: 'crash',
      led,
      at: Math.max(0, at + away - between('early', led, 0, 30)),
      who: 'leader',
      lasts: between('lasts', led, 300, 900),
      moment: 'now',
    },
  ];
}

/**
 * One server crashes repeatedly, each time right after it sends a message. In a leaderless protocol, the other two need
 * its vote for each log slot, so forgetting a Paxos promise can let both win the same slot.
 */
function rivalFaults(servers: number, { between }: SeededDraws): PlannedFault[] {
  const who = [between('voter', 0, 0, servers - 1)];
  return Array.from({ length: 400 }, (_, n): PlannedFault => ({
    do: 'crash',
    led: null,
    at: n * 10 + between('soon', n, 0, 9),
    who,
    lasts: 1,
    moment: 'send',
  }));
}

/** The leader is isolated for long enough that the others elect a new one. */
function deposedFault(led: number, { between }: SeededDraws): PlannedFault {
  return {
    do: 'cut',
    led,
    at: between('soon', led, 50, 400),
    who: 'leader',
    lasts: between('lasts', led, 900, 1800),
    moment: 'now',
  };
}
