/** Narration for a disk operation that failed. */

import { joinFirstFew } from '../../base/english.ts';
import type { DiskNote } from '../../kernel/disk-note.ts';
import type { NarrationTable } from './zab.ts';

export const DISK_NARRATION: NarrationTable<DiskNote> = {
  'disk-failed': ({ operation, files, error }) => {
    const verb = operation === 'append' ? 'write to' : operation;
    const target = files.length === 0 ? 'its disk' : joinFirstFew(files);
    return `fails to ${verb} ${target}${error === 'full' ? ' because its disk is full' : ''}`;
  },
};
