/**
 * Compares the behavior of a run with a real server to the model's, and looks for a bug of the release or a timing that
 * explains a difference.
 */

import { findMutation } from '../mutations/catalog.ts';
import { runToEnd } from '../simulation/result.ts';
import type { Run } from '../simulation/run-scenario.ts';
import type { ErrorCode } from '../zookeeper/server/protocol.ts';
import { BehaviorRecorder, type Behavior, type Observation } from './behavior.ts';
import { hasClientEdit, openLikeRealRun } from './simulated-run.ts';
import type { DifferenceCause } from './verdict.ts';

export interface BehaviorDifference extends Pick<Observation, 'kind' | 'subject'> {
  /** Null if that run has no such reply, event, expectation, or znode. */
  readonly model: string | null;
  readonly real: string | null;
  readonly cause: DifferenceCause;
  /** For the cause `release`: the bugs that explain it, which either the release or the scenario has, but not both. */
  readonly bugs: readonly string[];
}

export interface BehaviorComparison {
  readonly compared: {
    readonly replies: number;
    readonly repliesFromReal: number;
    readonly watchEvents: number;
    readonly expectations: number;
    /** The servers whose final trees were compared. */
    readonly trees: readonly string[];
    /** False if the comparison stopped at a violation. */
    readonly wholeRun: boolean;
  };
  /** The first difference that nothing explains, or else the first one. */
  readonly difference: BehaviorDifference | null;
}

export interface BehaviorReference {
  readonly run: Run;
  readonly real: string;
  readonly releaseBugs: readonly string[];
}

/** How many other seeds show what timing allows. */
const OTHER_SEEDS = 20;
/** Even in lockstep, a real server has its own clock, and sees all clients at one address. */
const UNCONTROLLED_FEATURES = /\bip:|maxClientCnxns|\s-t\s|throttl|stale_latency|NeverUsed/i;
const TIMEOUT_ERRORS: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'SESSIONMOVED'];

export function simulateBehavior(run: Pick<Run, 'scenario' | 'seed'>, real: string, bugs: readonly string[]): Behavior {
  // The real server's clients have no bugs.
  const opened = openLikeRealRun(
    run,
    real,
    bugs.filter((id) => !hasClientEdit(findMutation(id)?.edits ?? [])),
  );
  const recorder = new BehaviorRecorder();
  return recorder.finish(
    opened.ensemble,
    runToEnd(opened, (ensemble) => recorder.observe(ensemble)),
  );
}

/** `exactThrough` is the last event up to which the real server is known to have taken the model's steps. */
export function compareBehavior(
  reference: BehaviorReference,
  found: Behavior,
  exactThrough: number,
): BehaviorComparison {
  const { run, real, releaseBugs } = reference;
  const model = simulateBehavior(
    run,
    real,
    run.mutations.map(({ id }) => id),
  );

  const compared = countCompared(model, found, real);
  const differences = listDifferences(model, found);
  const [first] = differences;
  if (first === undefined) return { compared, difference: null };

  const conclude = (observation: Observation, cause: DifferenceCause): BehaviorComparison => {
    const { kind, subject } = observation;
    const bugs = cause === 'release' ? findExplainingBugs(reference, found, observation) : [];
    return {
      compared,
      difference: { kind, subject, model: valueIn(model, observation), real: valueIn(found, observation), cause, bugs },
    };
  };

  const ofRelease = simulateBehavior(run, real, releaseBugs);
  const reseed = (bugs: readonly string[]): Behavior[] =>
    Array.from({ length: OTHER_SEEDS }, (_, i) => simulateBehavior({ ...run, seed: `${run.seed}-${i}` }, real, bugs));
  const possible = [ofRelease, ...reseed(releaseBugs)];
  const unexplained = differences.find((each) => !possible.some((other) => agreesOn(other, found, each)));
  if (unexplained === undefined) {
    // A bug also shifts the timing, so it's blamed only for what no seed shows without it.
    const own = reseed(run.mutations.map(({ id }) => id));
    const ofBug = differences.find(
      (each) => agreesOn(ofRelease, found, each) && !own.some((other) => agreesOn(other, found, each)),
    );
    return ofBug === undefined ? conclude(first, 'timing') : conclude(ofBug, 'release');
  }

  const isCertain =
    (found.observations.get(unexplained.subject)?.event ?? Infinity) <= exactThrough &&
    listDifferences(ofRelease, found)[0]?.subject === unexplained.subject &&
    possible.every((other) => agreesOn(other, ofRelease, unexplained)) &&
    // A condition may read state that Zablab only mirrors.
    unexplained.kind !== 'expectation' &&
    ![ofRelease, found].some(({ observations }) =>
      TIMEOUT_ERRORS.includes(observations.get(unexplained.subject)?.error ?? 'OK'),
    ) &&
    !UNCONTROLLED_FEATURES.test(run.scenario.source);

  return conclude(unexplained, isCertain ? 'server' : 'unknown');
}

function valueIn({ observations }: Behavior, { subject }: Observation): string | null {
  return observations.get(subject)?.value ?? null;
}

/** Whether the run has this observation, or is known to lack it. */
function covers({ observations, trees, isWhole }: Behavior, { kind, subject, server }: Observation): boolean {
  return kind === 'znode' ? trees.includes(server ?? '') : isWhole || observations.has(subject);
}

function agreesOn(one: Behavior, other: Behavior, observation: Observation): boolean {
  return covers(one, observation) && valueIn(one, observation) === valueIn(other, observation);
}

/** Lists what clients saw before what the run ended with. */
function listDifferences(model: Behavior, found: Behavior): Observation[] {
  return [...new Map([...model.observations, ...found.observations]).values()]
    .filter((each) => covers(model, each) && covers(found, each) && !agreesOn(model, found, each))
    .sort((a, b) => Number(a.event === Infinity) - Number(b.event === Infinity));
}

function countCompared(model: Behavior, found: Behavior, real: string): BehaviorComparison['compared'] {
  const ofKind = (kind: Observation['kind']): Observation[] =>
    [...found.observations.values()].filter((each) => each.kind === kind && covers(model, each));
  return {
    replies: ofKind('reply').length,
    repliesFromReal: ofKind('reply').filter(({ server }) => server === real).length,
    watchEvents: ofKind('event').length,
    expectations: ofKind('expectation').length,
    trees: found.trees.filter((name) => model.trees.includes(name)),
    wholeRun: model.isWhole && found.isWhole,
  };
}

/**
 * Moves from the release's bugs toward the scenario's, one at a time, and returns those that the observation depends
 * on.
 */
function findExplainingBugs(
  { run, real, releaseBugs }: BehaviorReference,
  found: Behavior,
  observation: Observation,
): string[] {
  const own = run.mutations.map(({ id }) => id);
  const showsIt = (ids: readonly string[]): boolean => agreesOn(simulateBehavior(run, real, ids), found, observation);
  let bugs = releaseBugs;
  for (const id of releaseBugs.filter((each) => !own.includes(each))) {
    const fewer = bugs.filter((other) => other !== id);
    if (showsIt(fewer)) bugs = fewer;
  }

  const added = bugs.filter((id) => !own.includes(id));
  return added.length > 0 ? added : own.filter((id) => !bugs.includes(id) && !showsIt([...bugs, id]));
}
