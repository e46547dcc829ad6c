// Records a run as the list of its actors, and replays it by choosing each event.

import { own } from '../../src/base/parts.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { choiceNamed, type Choice } from '../../src/kernel/enabled-events.ts';
import { choose, nextTime, runNext } from '../../src/kernel/run.ts';
import type { World } from '../../src/kernel/world.ts';
import { nextChoice } from './choices.ts';

/** The choice that produces an event. An event of the driver is given by its time instead. */
export type Turn = Choice | number;

/** Runs up to `events` events and returns the turn of each. */
export function recordTurns({ world }: Ensemble, events: number): Turn[] {
  const turns: Turn[] = [];
  while (turns.length < events && nextTime(world) !== Infinity) {
    turns.push(nextChoice(world) ?? nextTime(world));
    runNext(world);
  }
  return turns;
}

/**
 * Runs the turns in the given order, whatever the scheduler would choose. With `byName` each event happens as early as
 * possible, otherwise at its recorded time.
 */
export function playTurns({ world }: Ensemble, turns: readonly Turn[], byName: boolean): void {
  for (const [i, turn] of turns.entries()) {
    if (typeof turn === 'number') {
      runDriver(world, turn);
      continue;
    }
    const choice = byName ? choiceNamed(world, turn.name) : turn;
    if (choice === null) throw new Error(`event ${i + 1}, ${turn.name}, cannot happen`);
    choose(world, choice);
  }
}

/** Runs the driver at time `at` by making it due before everything else. */
function runDriver(world: World, at: number): void {
  world.now = at;
  own(world.parts, world.driver).dueAt = 0;
  runNext(world);
}
