/** Where a script is at, for the editor's mark and for keeping a place. */

import type { World } from '../kernel/world.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { scriptStateOf } from './driver.ts';

/**
 * Returns the index of the last line that has begun, or -1. Between two lines, as during a `wait`, the driver already
 * points to the next.
 */
export function runningLineOf({ lines }: Scenario, world: World): number {
  const { line, phase } = scriptStateOf(world);
  const begun = phase === 'enter' || phase === 'sessions' ? line - 1 : line;
  return Math.max(-1, Math.min(begun, lines.length - 1));
}
