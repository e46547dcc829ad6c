/**
 * Says which part a message plays in a synchronization. Everything from DIFF, TRUNC, or SNAP through NEWLEADER is one
 * parcel.
 */

import { makeZxid, type Zxid } from '../../base/zxid.ts';
import type { SyncOutcome } from '../live/sync-outcome.ts';
import type { Parcel, Sync } from '../live/syncs.ts';
import type { MessageView } from './network.ts';

export type SyncPart =
  | { readonly kind: 'report'; readonly lastZxid: Zxid }
  | ({ readonly kind: 'parcel' } & Parcel & Pick<Sync, 'mode' | 'epoch'>)
  /** The learner's state when it sent the ACK. */
  | { readonly kind: 'ack'; readonly isOnDisk: boolean; readonly outcome: SyncOutcome }
  | { readonly kind: 'up-to-date' }
  /** The ACK of UPTODATE, which the leader ignores. */
  | { readonly kind: 'last-ack' };

export function findSyncPart(syncs: readonly Sync[], { packet, link, port, to, cause }: MessageView): SyncPart | null {
  if (port !== 'quorum') return null;
  if (packet.type === 'ACKEPOCH') return { kind: 'report', lastZxid: packet.zxid ?? 0 };
  if (packet.type === 'UPTODATE') return { kind: 'up-to-date' };

  const sync = syncs.findLast((each) => each.link === link);
  if (sync === undefined || sync.sent === null || cause < sync.sent) return null;

  const { mode, epoch, parcel, end } = sync;
  if (to === sync.node) return cause <= (sync.sealed ?? Infinity) ? { kind: 'parcel', mode, epoch, ...parcel } : null;

  if (end === null || packet.type !== 'ACK' || packet.zxid !== makeZxid(epoch, 0)) return null;
  return cause === end.event ? { kind: 'ack', isOnDisk: end.isOnDisk, outcome: end.outcome } : { kind: 'last-ack' };
}
