/**
 * Delays the end of a run's faults: first only a majority of the voters runs, and the old sessions use it. With every
 * server up, the others would hide one that has stopped doing its part. This checks nothing itself. I-STUCK does.
 */

import { makeKey, streamOf } from '../../base/random.ts';
import type { Item } from '../../base/step.ts';
import type { DriverPart } from '../../kernel/driver.ts';
import type { World } from '../../kernel/world.ts';
import type { Disturbance, EpisodeMove } from './episode-moves.ts';
import { makeEpisodePlan, type EpisodeConfig } from './episodes.ts';
import {
  isGeneratorState,
  makeRandomInt,
  pickFrom,
  type ActionGenerator,
  type GeneratorState,
  type RandomInt,
} from './plan.ts';
import { findLeader, isUp } from './roles.ts';
import { drawCrash, faultMove, waitMove } from './theme-moves.ts';

type Setup = Omit<EpisodeConfig, 'moves' | 'flavor'>;

interface InterludeState extends GeneratorState {
  /** The first of the voters that are left out. */
  readonly away: number;
  readonly inner: Item;
  /** Where the faults continue afterward. */
  readonly outer: Readonly<Pick<DriverPart, 'dueAt' | 'watching' | 'state'>>;
}

const ABSENT_STREAM = streamOf('bare-quorum');
const FAULT_STREAM = streamOf('bare-quorum-fault');
/** Longer than I-STUCK waits for an election. A run that's stuck ends before this. */
const ELECTION_US = 60_000_000;
/** Lets a server whose disk has failed exit, so that it's started again. */
const EXIT_US = 400_000;
const REPLY_US = 3_000_000;

/** Follows `hunter`, but puts the time on a bare quorum right behind its `calm`, in the same instant. */
export function withBareQuorum(hunter: ActionGenerator, setup: Setup): ActionGenerator {
  const interludes = new Map<number, ActionGenerator>();
  const interludeOf = ({ away }: InterludeState): ActionGenerator => {
    const known =
      interludes.get(away) ??
      makeEpisodePlan({ ...setup, flavor: 'episodes', moves: interludeMoves(away, setup) }).hunter;
    interludes.set(away, known);
    return known;
  };
  return {
    wakes: (world, state) =>
      isInterludeState(state) ? interludeOf(state).wakes(world, state.inner) : hunter.wakes(world, state),
    next: (world, hand) => {
      const { state } = hand;
      if (isInterludeState(state)) {
        hand.state = state.inner;
        const action = interludeOf(state).next(world, hand);
        if (hand.dueAt === Infinity) {
          Object.assign(hand, state.outer, { dueAt: Math.max(state.outer.dueAt, world.now) });
        } else hand.state = withInner(state, hand.state);
        return action;
      }

      const action = hunter.next(world, hand);
      if (action?.type !== 'calm') return action;

      const away = chooseAbsent(world, setup);
      const outer = { dueAt: hand.dueAt, watching: hand.watching, state: hand.state };
      const begun: InterludeState = { type: 'hunt', step: 0, last: null, away, inner: { type: 'fresh' }, outer };
      Object.assign(hand, { dueAt: world.now, watching: false, state: begun });
      return action;
    },
  };
}

/**
 * A server that's down stays down, so that nothing it knows can repair the others. Otherwise the leader usually stays,
 * because a new term would reset whatever has gone wrong in this one.
 */
function chooseAbsent(world: World, { voters }: Setup): number {
  const down = Array.from({ length: voters }, (_, node) => node).find((node) => !isUp(world, node));
  const below = makeRandomInt(world.key, ABSENT_STREAM);
  const leader = below(4) === 0 ? null : findLeader(world, voters);
  return down ?? (leader === null ? below(voters) : (leader + 1 + below(Math.ceil(voters / 2))) % voters);
}

function isInterludeState(state: Item): state is InterludeState {
  return 'outer' in state;
}

function withInner(state: InterludeState, inner: Item): InterludeState {
  return { ...state, inner, last: isGeneratorState(inner) ? inner.last : null };
}

function interludeMoves(away: number, { seed, clients }: Setup): EpisodeMove[] {
  const settle: EpisodeMove[] = [
    waitMove(1000),
    { type: 'until', what: 'joined', withinUs: ELECTION_US },
    { type: 'until', what: 'answered', withinUs: REPLY_US },
  ];

  // A sync needs the leader, and an empty multi needs a quorum. Neither depends on the tree.
  const requests = Array.from({ length: clients }, (_, who): EpisodeMove[] => [
    { type: 'invoke', who, operation: { op: 'sync', path: '/' } },
    { type: 'invoke', who, operation: { op: 'multi', ops: [] } },
  ]).flat();

  const gather: EpisodeMove[] = [{ type: 'quorum', away }, ...settle];
  const below = makeRandomInt(makeKey(seed), FAULT_STREAM);
  const setback = below(3) === 0 ? [...drawPassingFault(requests, below), ...gather] : [];
  return [...gather, ...setback, ...requests, ...settle, { type: 'calm' }];
}

/**
 * A server that mishandles a fault is usually restarted by a later one. After this fault there's none, and the quorum
 * needs that server.
 */
function drawPassingFault(requests: readonly EpisodeMove[], below: RandomInt): EpisodeMove[] {
  const disk = (what: 'failing' | 'full' | 'healthy'): Disturbance => ({ type: 'disk', what, draw: below(2) });
  const fault = pickFrom<Disturbance>(below, [
    disk('failing'),
    disk('full'),
    { type: 'break' },
    { type: 'isolate' },
    drawCrash(below),
  ]);
  return [
    faultMove('up', fault),
    ...requests,
    waitMove(pickFrom(below, [10_000, 100_000, 1_000_000])),
    faultMove('touched', disk('healthy')),
    waitMove(EXIT_US),
  ];
}
