/** Runs a hunt's chunk of seeds in Node. */

import { runChunk, type ChunkHost, type ChunkReport, type ChunkTask } from '../../search/hunt/chunk.ts';
import { placeInScenario } from '../io/scenario-code.ts';
import { NODE_CHUNK_HOST } from './watchdog.ts';

/** A chunk of seeds, with the code that its mutations need. */
export interface HuntTask extends ChunkTask {
  /** Text of a scenario that contains this code; null if none is needed. */
  readonly code: string | null;
  /** Becomes 1 when the chunk should stop. It's shared memory, because a busy worker reads no messages. */
  readonly isStopped?: Int32Array;
}

/** An error in a scenario's code is reported at its line of "scenario", because a task doesn't name its file. */
export function runHuntChunk(task: HuntTask): ChunkReport {
  const supervise: ChunkHost['supervise'] = (run, seed, expectedMs) => {
    try {
      return NODE_CHUNK_HOST.supervise(run, seed, expectedMs);
    } catch (error) {
      throw task.code === null ? error : placeInScenario(error, task.code, 'scenario');
    }
  };

  const { isStopped } = task;
  const shouldStop = (): boolean => isStopped !== undefined && Atomics.load(isStopped, 0) === 1;
  return runChunk(task, { ...NODE_CHUNK_HOST, supervise, shouldStop });
}
