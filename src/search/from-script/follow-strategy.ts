/** Continues a run with the requests and faults of one of the hunts' strategies. */

import type { Action } from '../../actions/action.ts';
import { allowsFault } from '../../actions/chaos-faults.ts';
import type { ClientFaultKind } from '../../ensemble/spec.ts';
import type { DriverPart } from '../../kernel/driver.ts';
import { findServingLeader } from '../../properties/causes/settling.ts';
import { FAULT_PHASE_EVENTS_MAX, incrementTally, runEndTime } from '../hunt/observations.ts';
import { isGeneratorState, type HuntPlan } from '../strategies/plan.ts';
import { isOver, performAction, runThrough, type Continuation } from './continuation.ts';

export function followStrategy(run: Continuation, { hunter, watchUs }: HuntPlan, hasWorkload: boolean): void {
  const { world, observations, simulation } = run;
  const hand: DriverPart = { dueAt: world.now, watching: false, state: { type: 'fresh' } };
  const isTooLong = (): boolean => world.events - run.firstEvent >= FAULT_PHASE_EVENTS_MAX;
  const wakes = (): boolean => isTooLong() || (hand.watching && hunter.wakes(world, hand.state));
  while (hand.dueAt < Infinity && !isOver(run) && !isTooLong()) {
    if (hand.dueAt > world.now && runThrough(run, hand.dueAt, wakes)) hand.watching = false;
    const action = hunter.next(world, hand);
    if (action === null || !isAllowed(run, action) || !performAction(run, withOwnCallId(run, action))) continue;
    if (isGeneratorState(hand.state) && hand.state.last !== null) incrementTally(observations.faults, hand.state.last);
  }

  if (hand.dueAt < Infinity || observations.calmAt === -1) performAction(run, { type: 'calm' });
  const { checker } = simulation.monitor;
  const hasEnded = (): boolean => world.now >= runEndTime(watchUs, checker, observations);
  const isServing = (): boolean => findServingLeader(checker.state.ghost, simulation.ensemble.spec) !== null;

  // Under a workload, some request is nearly always unanswered, so the ensemble never counts as healthy for long.
  runThrough(run, Infinity, () => hasEnded() || (hasWorkload && isServing()));
  if (!hasEnded()) runThrough(run, world.now + watchUs, hasEnded);
}

const CLIENT_FAULT_OF: Readonly<Partial<Record<Action['type'], ClientFaultKind>>> = {
  kill: 'crash',
  pause: 'pause',
  'cut-off': 'cut-off',
  close: 'disconnect',
  'disconnect-client': 'disconnect',
  'move-client': 'disconnect',
  expire: 'expire',
  'open-client': 'expire',
};

function isAllowed({ simulation }: Continuation, action: Action): boolean {
  const { servers, clients } = simulation.ensemble.spec;
  const target = 'client' in action ? action.client : action;
  const client = 'node' in target ? clients[target.node - servers.length] : undefined;
  const kind = CLIENT_FAULT_OF[action.type];
  return client === undefined || kind === undefined || allowsFault(client, kind);
}

/** A strategy names a call after the driver's event, but here it has no events of its own. */
function withOwnCallId({ world }: Continuation, action: Action): Action {
  return action.type === 'invoke' ? { ...action, call: world.events + 1 } : action;
}
