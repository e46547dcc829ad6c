/** One walk: a short run that makes a move at a fork, ends its faults, and offers a fork at each moment on its way. */

import { notesOf } from '../../../actions/note.ts';
import type { RawScriptLine } from '../../../actions/verb.ts';
import type { FaultLine } from '../../../actions/verbs/chaos.ts';
import type { World } from '../../../kernel/world.ts';
import { forkSimulation } from '../../../simulation/simulation.ts';
import { incrementTally } from '../../hunt/observations.ts';
import { drawLogUniform, type RandomInt } from '../../strategies/plan.ts';
import { listProcesses, type ApplicationFault, type ApplicationProcess } from '../application-faults.ts';
import {
  isOver,
  openContinuation,
  performLine,
  runThrough,
  type Continuation,
  type ContinuationOptions,
} from '../continuation.ts';
import type { StartingPoint } from '../starting-point.ts';
import { readCause, readFinishedWrite, readMoment, touchesFamily } from './moments.ts';
import type { Cause, FinishedWrite, Moment } from './moments.ts';
import type { Move } from './moves.ts';

/** The lines that end a move's faults. */
interface Repair {
  readonly at: number;
  readonly lines: readonly FaultLine[];
  readonly awaits: Move['awaits'];
}

/** Everything that a later walk needs to continue from the middle of this one. */
export interface Fork extends Pick<StartingPoint, 'simulation'> {
  readonly clicks: readonly RawScriptLine[];
  readonly lines: ReadonlyMap<number, string>;
  readonly causes: ReadonlyMap<number, Cause>;
  readonly repairs: readonly Repair[];
  /** The number of moves that led here. */
  readonly depth: number;
  /** When a measured request last succeeded; null if none has. */
  readonly progressAt: number | null;
}

export interface WalkOptions extends Pick<ContinuationOptions, 'properties'> {
  readonly below: RandomInt;
  readonly isUsual: (write: FinishedWrite) => boolean;
}

export interface Walk {
  readonly run: Continuation;
  readonly options: WalkOptions;
  readonly processes: readonly ApplicationProcess[];
  /** By node. */
  readonly causes: Map<number, Cause>;
  /** The moments that haven't been offered yet. */
  readonly arrivals: Moment[];
  readonly writes: FinishedWrite[];
  repairs: readonly Repair[];
  depth: number;
  progressAt: number | null;
  /** When a measured request of this walk last failed. */
  failedAt: number;
  /** The walk lasts at least until then. */
  lastEffectAt: number;
}

/** A busy application's walk ends after this many events. */
const WALK_EVENTS_MAX = 20_000;
/** How much later than its `afterMs` an awaited write may end a move. */
const AFTER_WRITE_SPREAD_MS = 1000;

export function firstFork({ simulation }: StartingPoint): Fork {
  return { simulation, clicks: [], lines: new Map(), causes: new Map(), repairs: [], depth: 0, progressAt: null };
}

export function openWalk(fork: Fork, options: WalkOptions): Walk {
  const run = openContinuation(fork, { properties: options.properties, onEvent: (world) => observe(walk, world) });
  run.clicks.push(...fork.clicks);
  for (const [call, line] of fork.lines) run.activity.lines.set(call, line);

  const walk: Walk = {
    run,
    options,
    processes: listProcesses(run.simulation.ensemble),
    causes: new Map(fork.causes),
    arrivals: [],
    writes: [],
    repairs: fork.repairs,
    depth: fork.depth,
    progressAt: fork.progressAt,
    failedAt: -Infinity,
    lastEffectAt: 0,
  };
  return walk;
}

export function forkWalk({ run, causes, repairs, depth, progressAt }: Walk): Fork {
  return {
    simulation: forkSimulation(run.simulation),
    clicks: run.clicks.slice(),
    lines: new Map(run.activity.lines),
    causes: new Map(causes),
    repairs,
    depth,
    progressAt,
  };
}

/** Returns false if the move had no effect. */
export function makeMove(walk: Walk, { faults, fallback, lastsMs, lastEffectMs = 0, awaits }: Move): boolean {
  const { run } = walk;
  const injected: ApplicationFault[] = [];
  const inject = (fault: ApplicationFault | undefined): boolean => {
    if (fault?.lines[0] === undefined || !performLine(run, fault.lines[0])) return false;
    incrementTally(run.observations.faults, fault.name);
    injected.push(fault);
    return true;
  };

  const [first, ...others] = faults;
  if (!inject(first) && !inject(fallback)) return false;
  for (const fault of others) inject(fault);

  // The delay ends last, so that what it held back arrives in a working system.
  const lines = injected.toReversed().flatMap((fault) => fault.lines.slice(1));
  walk.repairs = [...walk.repairs, { at: run.world.now + 1000 * lastsMs, lines, awaits }];
  walk.lastEffectAt = Math.max(walk.lastEffectAt, run.world.now + 1000 * lastEffectMs);
  walk.depth += 1;
  return true;
}

/** Runs until `quietUs` after the last repair, and after the last moment that `onMoment` calls new. */
export function finishWalk(walk: Walk, quietUs: number, onMoment: (moment: Moment) => boolean): void {
  const { run, arrivals } = walk;
  const { world } = run;
  let end = world.now + quietUs;

  while (!isOver(run) && world.events - run.firstEvent < WALK_EVENTS_MAX) {
    for (const moment of arrivals.splice(0)) if (onMoment(moment)) end = world.now + quietUs;

    const { repairs } = walk;
    const [next] = repairs.toSorted((a, b) => a.at - b.at);
    const until = next?.at ?? Math.max(end, walk.lastEffectAt);
    if (runThrough(run, until, () => arrivals.length > 0 || walk.repairs !== repairs)) continue;
    if (next === undefined) return;

    walk.repairs = repairs.filter((each) => each !== next);
    for (const line of next.lines) performLine(run, line);
    end = world.now + quietUs;
  }
}

function observe(walk: Walk, { record, now }: World): void {
  if (record.notes.length === 0) return;
  const process = walk.processes.find(({ node }) => node === record.node);
  if (process === undefined) return;

  const source = { process, lines: walk.run.activity.lines, now };
  for (const note of notesOf(record)) {
    if (note.type === 'measure-ended' && note.error === null) walk.progressAt = now;
    if (note.type === 'measure-ended' && note.error !== null) walk.failedAt = now;

    const moment = readMoment(note, source, walk.causes.get(process.node));
    if (moment !== null) walk.arrivals.push(moment);

    const cause = readCause(note, source);
    if (cause !== null) walk.causes.set(process.node, cause);

    const write = readFinishedWrite(note, source);
    if (write === null) continue;
    walk.writes.push(write);
    if (!write.isRefused) hastenRepairs(walk, write);
  }
}

function hastenRepairs(walk: Walk, write: FinishedWrite): void {
  const { below, isUsual } = walk.options;
  const isAwaited = ({ awaits }: Repair): boolean => {
    if (awaits === undefined || awaits.rivalOf.node === write.process.node) return false;
    return awaits.znodes.length === 0 ? !isUsual(write) : touchesFamily(write, awaits.znodes);
  };
  if (!walk.repairs.some(isAwaited)) return;

  const soon = walk.run.world.now + 1000 * drawLogUniform(below, AFTER_WRITE_SPREAD_MS);
  walk.repairs = walk.repairs.map((repair) => {
    if (repair.awaits === undefined || !isAwaited(repair)) return repair;
    return { ...repair, at: Math.min(repair.at, soon + 1000 * repair.awaits.afterMs), awaits: undefined };
  });
}
