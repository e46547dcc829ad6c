/**
 * The ensemble under write load that most benchmarks use: five servers, and five clients with twenty outstanding writes
 * each.
 */

import { makeEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { runNext } from '../../kernel/run.ts';
import type { Mode, World } from '../../kernel/world.ts';
import { DEFAULT_WRITE_LOAD, writeLoadSpec } from '../../search/strategies/write-load.ts';

/** Builds the ensemble at virtual time 0. Each client writes to `znodes` znodes of its own. */
export function makeLoadedEnsemble(mode: Mode, znodes = DEFAULT_WRITE_LOAD.znodes): Ensemble {
  return makeEnsemble(writeLoadSpec({ ...DEFAULT_WRITE_LOAD, znodes }, { mode }));
}

/**
 * Runs until `writes` writes have been answered. This covers the election and, for large enough `writes`, the creation
 * of all znodes.
 */
export function warmUp({ world }: Ensemble, writes: number): void {
  for (let answered = 0; answered < writes && runNext(world);) answered += countCompletedWrites(world);
}

/** Counts the successful writes that returned to their clients in the latest event. */
export function countCompletedWrites({ record }: World): number {
  let answers = 0;
  for (const note of record.notes) {
    if (note.type === 'client-returned' && 'error' in note && note.error === 'OK') answers += 1;
  }
  return answers;
}
