/** The latest snapshot of a lesson's server: what it holds, and which writes came during it. */

import { zxidHex, zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { isSnapshotRecord } from '../../zookeeper/server/tree/fuzzy-snapshot.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { temporaryOf } from '../../zookeeper/zab/epoch-file.ts';
import { filterHighlights, type LessonHighlight } from '../record/highlights.ts';
import { isUserNode, znodeDataText } from '../record/znode-changes.ts';
import type { LogTail } from '../stage/log-tail.ts';

export interface CopiedZnode {
  readonly path: string;
  readonly value: string;
}

interface SnapshotLogEntry {
  readonly zxid: string;
  readonly write: string;
  /** Whether a restart has applied it on top of the snapshot. */
  readonly isReplayed: boolean;
  /** Whether the snapshot began or ended after this entry. */
  readonly marks: readonly ('began' | 'ended')[];
}

export interface LessonSnapshot {
  readonly isDone: boolean;
  /** The user's znodes that it copied last, oldest first. */
  readonly copied: readonly CopiedZnode[];
  readonly log: readonly SnapshotLogEntry[];
}

/** Only the end of a large file is read. */
const RECORDS_MAX = 20;

/** Returns null if the server hasn't begun a snapshot, or crashed during the last one. */
export function latestSnapshot(
  ensemble: Ensemble,
  highlights: readonly LessonHighlight[],
  { server: { node }, records }: LogTail,
): LessonSnapshot | null {
  const begun = filterHighlights(highlights, 'snapshot-begun', node).at(-1);
  if (begun === undefined) return null;

  const later = highlights.filter(({ event }) => event >= begun.event);
  const [done] = filterHighlights(later, 'snapshot-done', node);
  if (done === undefined && filterHighlights(later, 'node-down', node).length > 0) return null;

  const began = begun.note.zxid;
  const bounds = {
    began,
    ended:
      done && (filterHighlights(later, 'committed').findLast(({ event }) => event < done.event)?.note.zxid ?? began),
  };

  const restart = filterHighlights(later, 'recovered', node).at(-1)?.note;
  const log = records
    .filter(({ txn }) => txn.zxid >= began)
    .map(({ txn }) => {
      const body = bodyOf(txn);
      return {
        zxid: zxidText(txn.zxid),
        write: 'path' in body && 'data' in body ? `${body.path} = ${znodeDataText(body.data)}` : body.type,
        isReplayed: restart !== undefined && restart.snapshot < txn.zxid && txn.zxid <= restart.lastProcessedZxid,
        marks: (['began', 'ended'] as const).filter((mark) => bounds[mark] === txn.zxid),
      };
    });

  return {
    isDone: done !== undefined,
    copied: readCopiedZnodes(ensemble, node, `snapshot.${zxidHex((done ?? begun).note.zxid)}`),
    log,
  };
}

function readCopiedZnodes(ensemble: Ensemble, node: number, name: string): CopiedZnode[] {
  const { disk } = serverContextOf(ensemble, node);
  const file = [temporaryOf(name), name].find((each) => disk.exists(each));
  if (file === undefined) return [];

  const copied: CopiedZnode[] = [];
  for (let i = Math.max(0, disk.records(file) - RECORDS_MAX); i < disk.records(file); i++) {
    const record = disk.record(file, i);
    if (record !== null && isSnapshotRecord(record) && record.type === 'snapshot-node' && isUserNode(record.path)) {
      copied.push({ path: record.path, value: znodeDataText(record.data) });
    }
  }

  return copied;
}
