/** The note about a disk operation that a fault made fail. Only traced runs have it, and it never affects the run. */

import type { DiskOperation } from './disk-state.ts';
import type { World } from './world.ts';

export interface DiskNote {
  readonly type: 'disk-failed';
  readonly operation: DiskOperation;
  /** For a rename, the file's old name. */
  readonly files: readonly string[];
  readonly error: 'io' | 'full';
}

export function noteDiskFailure({ traced, record }: World, failure: Omit<DiskNote, 'type'>): void {
  if (traced) record.notes.push({ type: 'disk-failed', ...failure });
}
