/** Picks the zxids on a server's card: the end of its log, and any record that a violation marks. */
import { parseZxid, zxidText } from '../../../../src/base/zxid.ts';
import type { ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import { RECORD_STATE_LABELS } from '../../../text/ensemble.ts';
import { isStopped } from '../lookups.ts';

export interface CardRecord {
  readonly zxid: string;
  readonly state: keyof typeof RECORD_STATE_LABELS | 'missing' | 'wrong';
  readonly hint: string;
}

const orderOf = ({ zxid }: Pick<CardRecord, 'zxid'>): number => parseZxid(zxid) ?? -1;
export const recordWidth = ({ zxid }: CardRecord): number => Math.max(34, 11 + 7 * zxid.length);

/** `room` is in pixels. At least one record is returned if the server has any. */
export function selectCardRecords(server: ServerViewModel, marks: readonly ViolationMark[], room: number): CardRecord[] {
  const { node, disk } = server;
  const plain = (zxid: string, state: keyof typeof RECORD_STATE_LABELS): CardRecord => ({ zxid, state, hint: RECORD_STATE_LABELS[state] });
  const logged = disk.tail.map(({ zxid, synced, committed, applied }) => {
    if (committed) return plain(zxid, applied || isStopped(server) ? 'committed' : 'unapplied');
    return plain(zxid, synced ? 'fsynced' : 'logged');
  });
  // After a SNAP, the snapshot is newer than the log.
  const snapshot = disk.snapshot === null || disk.snapshot.endsWith('.0') ? null : plain(disk.snapshot, 'snapshot');
  const own = snapshot !== null && logged.every((record) => orderOf(record) < orderOf(snapshot)) ? [snapshot] : logged;
  const marked = marks.flatMap((mark) =>
    mark.on === 'record' && mark.node === node ? [{ zxid: zxidText(mark.zxid), state: mark.how, hint: mark.label }] : [],
  );
  const shown: CardRecord[] = [];
  let left = room;
  for (const record of [...marked, ...own.toReversed()]) {
    if (shown.some(({ zxid }) => zxid === record.zxid)) continue;
    left -= recordWidth(record);
    if (left < 0 && shown.length > 0) break;
    shown.push(record);
  }
  return shown.sort((a, b) => orderOf(a) - orderOf(b));
}
