/**
 * Switches off one condition at a time, and searches for a short run that then breaks a guarantee. The Zab page plays
 * these runs.
 */

import { assert } from '../../src/base/assert.ts';
import { makeEmptyEnsemble, replaySteps } from '../../src/spec/replay.ts';
import type { Scope } from '../../src/spec/rule.ts';
import { at, isPrefix, NONE } from '../../src/spec/state.ts';
import { parseStep } from '../../src/spec/step-text.ts';
import { conditionId, mayFire, PHASES, RULES, scopeOf, type ConditionText, type Step } from '../../src/spec/step.ts';
import { rulesIn, type Bounds, type Waiver } from './model.ts';
import { search, type SearchOptions } from './search.ts';

interface Search extends Pick<SearchOptions, 'start' | 'allows'> {
  readonly bounds: Bounds;
  /** The search gives up after the level at which it passes this many states. */
  readonly statesMax?: number;
}

const CORE = { servers: 3, transactions: 1, rules: 'core' } as const;

/** s1 leads epoch 1, and all three servers have saved it as their currentEpoch. */
const FIRST_EPOCH = [
  ...['s1', 's2'].flatMap((server) => [`${server} acceptEpoch(epoch 1)`, `${server} promise(s1, epoch 1, 0.0)`]),
  's1 chooseHistory(epoch 1, 0.0)',
  's1 sendHistory(s2, epoch 1)',
  ...['s1', 's2'].flatMap((server) => [`${server} adoptEpoch(epoch 1)`, `${server} ackNewLeader(epoch 1)`]),
  's1 establish(epoch 1)',
  's3 acceptEpoch(epoch 1)',
  's1 sendHistory(s3, epoch 1)',
  's3 adoptEpoch(epoch 1)',
].map(parseStep);

/** In the order in which they're tried. They're meant to find runs, and can't show that there is none. */
const SEARCHES: Readonly<Record<string, Search>> = {
  'one epoch': { bounds: { ...CORE, epochs: 1 } },
  'one epoch with two writes': { bounds: { ...CORE, epochs: 1, transactions: 2, isReduced: true } },
  'three epochs in a row': {
    bounds: { ...CORE, epochs: 3, isReduced: true },
    allows: isOneEpochAtATime,
    statesMax: 200_000,
  },
  'two overlapping epochs': { bounds: { ...CORE, epochs: 2, isReduced: true } },
  'two overlapping epochs that begin normally': { bounds: { ...CORE, epochs: 2, isReduced: true }, start: FIRST_EPOCH },
  'one epoch with two active servers': {
    bounds: { servers: 3, epochs: 1, transactions: 2, rules: 'delivery' },
    allows: ({ server, peer }) => server < 2 && peer !== 2,
  },
};

const STATES_MAX = 150_000;

/** These always hold in the searches, which take every epoch as proposed and never change the voters. */
const UNSEARCHABLE: readonly string[] = [
  'someone proposed the epoch',
  'it has taken over any reconfiguration in that history',
  'any reconfiguration up to it is committed',
] satisfies ConditionText[];

/** Only the latest epoch takes steps, only two servers join it, and the next one begins only after it has a leader. */
function isOneEpochAtATime({ rule }: Step, { zab, me, peer, epoch }: Scope): boolean {
  const latest = Math.max(...zab.servers.map(({ acceptedEpoch }) => acceptedEpoch));
  const joined = zab.servers.filter(({ acceptedEpoch }) => acceptedEpoch === latest);
  if (rule === 'acceptEpoch') {
    return epoch === latest
      ? joined.length < 2
      : epoch === latest + 1 && (latest === 0 || at(zab.epochs, latest).leader !== NONE);
  }

  const hasPeerJoined = !RULES[rule].parameters.includes('peer') || joined.includes(at(zab.servers, peer));
  return joined.length === 2 && joined.includes(me) && hasPeerJoined && (epoch === 0 || epoch === latest);
}

/** Returns the searches with the fewest rules that include the condition's rule. */
function searchesFor({ rule, condition }: Waiver): string[] {
  if (UNSEARCHABLE.includes(condition)) return [];
  const candidates = Object.entries(SEARCHES).filter(([, { bounds }]) => rulesIn(bounds).includes(rule));
  return candidates.filter(([, { bounds }]) => bounds.rules === candidates[0]?.[1].bounds.rules).map(([name]) => name);
}

/** What the searches found for one condition. */
export interface SearchRecord {
  /** The searches that were tried. If there is a run, the last one found it. */
  readonly searches: readonly string[];
  readonly steps: readonly string[];
}

/** All conditions by their IDs. */
export const WAIVERS: ReadonlyMap<string, Waiver> = new Map(
  PHASES.flatMap(({ rules }) =>
    rules.flatMap((rule) =>
      Object.keys(RULES[rule].conditions).map((condition, i) => [conditionId(rule, i), { rule, condition }] as const),
    ),
  ),
);

export function searchWithout(waiver: Waiver): SearchRecord {
  const searches: string[] = [];
  for (const name of searchesFor(waiver)) {
    searches.push(name);
    const steps = findFailingRun(waiver, name);
    if (steps !== null) return { searches, steps };
  }
  return { searches, steps: [] };
}

/** Returns the run's steps as text, or null if the search finds none. */
export function findFailingRun(waiver: Waiver, name: string): string[] | null {
  const options = SEARCHES[name];
  assert(options !== undefined, 'a search has this name');
  const { failure } = search(options.bounds, {
    ...options,
    waiver,
    givesUp: (states) => states > (options.statesMax ?? STATES_MAX),
  });
  return failure && replaySteps(withOmittedSteps(failure.steps)).map(({ firing }) => firing.call);
}

/** Adds the steps that a search leaves out, each as late as possible, so that the run follows all the rules. */
function withOmittedSteps(steps: readonly Step[]): Step[] {
  const zab = makeEmptyEnsemble(3);
  const run: Step[] = [];
  const take = (step: Step): void => {
    RULES[step.rule].effect(scopeOf(zab, step));
    run.push(step);
  };

  for (const step of steps) {
    const { e, me, epoch, server } = scopeOf(zab, step);
    if (step.rule === 'acceptEpoch' && !e.isProposed) {
      const leader = steps.find((each) => each.rule === 'chooseHistory' && each.epoch === epoch)?.server ?? server;
      const proposal = { rule: 'proposeEpoch', server: leader, epoch } as const;
      const joiners = steps.flatMap((each) =>
        each.rule === 'acceptEpoch' && each.epoch === epoch ? [each.server] : [],
      );
      for (const follower of new Set([leader, ...joiners, 0, 1, 2])) {
        const { acceptedEpoch } = at(zab.servers, follower);
        if (acceptedEpoch < epoch && !mayFire(RULES.proposeEpoch, scopeOf(zab, proposal))) {
          take({ rule: 'reportEpoch', server: follower, peer: leader, epoch: acceptedEpoch });
        }
      }

      take(proposal);
    }
    if (step.rule === 'propose' && !e.isReady && e.leader === server && e.committed !== NONE) {
      if (!isPrefix(zab, e.initial, me.applied)) take({ rule: 'load', server, zxid: e.initial });
      take({ rule: 'ready', server, epoch });
    }
    take(step);
  }

  return run;
}
