/** Runs a server's own recovery on the files that would survive a power loss, without changing the run. */

import { makeParts, own, peek, type Parts, type Ref } from '../base/parts.ts';
import type { FileReader } from '../base/step.ts';
import type { Zxid } from '../base/zxid.ts';
import type { DiskPart } from '../kernel/disk-state.ts';
import type { Application, ZabContext } from '../zookeeper/zab/context.ts';
import { FIXED_ZAB } from '../zookeeper/zab/decisions.ts';
import type { ZabNote } from '../zookeeper/zab/note.ts';
import { allotPeer } from '../zookeeper/zab/peer-state.ts';
import { restoreDatabase } from '../zookeeper/zab/recovery.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';

export interface RecoveredHistory {
  /** -1 if the database began empty. */
  readonly snapshot: Zxid;
  readonly replayed: readonly Txn[];
}

/** The run's own decisions would count as consulted. Saving the empty database would need a tree. */
const DECIDE = { zab: { ...FIXED_ZAB, savesEmptyDatabase: false } };

/** A history needs no data tree, which is most of a recovery's cost. */
const WITHOUT_TREE: Partial<Application> = {
  clear: () => {},
  restoreRecord: () => {},
  restored: () => {},
  applyTxn: ({ parts, refs }, { zxid }) => {
    const database = own(parts, refs.database);
    database.lastProcessedZxid = Math.max(database.lastProcessedZxid, zxid);
    return true;
  },
};

/** Returns null if the server would refuse to start. */
export function recoverDurableFiles(server: ZabContext, disk: Ref<DiskPart>): RecoveredHistory | null {
  const parts = makeParts();
  const replayed: Txn[] = [];
  let snapshot: Zxid = -1;

  const isLoaded = restoreDatabase({
    ...server,
    parts,
    refs: allotPeer(parts),
    effects: [],
    disk: withoutPageCache(server.disk, server.parts, disk),
    decide: DECIDE,
    app: { ...server.app, ...WITHOUT_TREE },
    note: (note: ZabNote) => {
      if (note.type === 'delivered') replayed.push(note.txn);
      if (note.type === 'recovered') snapshot = note.snapshot;
    },
  });

  return isLoaded ? { snapshot, replayed } : null;
}

function withoutPageCache(cached: FileReader, parts: Parts, disk: Ref<DiskPart>): FileReader {
  const records = (file: string): number => {
    const ref = peek(parts, disk).files.get(file);
    return ref === undefined ? 0 : peek(parts, ref).synced;
  };
  return {
    names: (prefix) => cached.names(prefix).filter((file) => records(file) > 0),
    exists: (file) => records(file) > 0,
    records,
    record: (file, index) => (index < records(file) ? cached.record(file, index) : null),
    bytes: (file) => cached.bytes(file),
  };
}
