/**
 * Recent packet drops and connection resets, taken from the simulator's notes, which the ensemble diagram marks on
 * their links.
 */

import { zxidText } from '../../base/zxid.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';

export interface RecentDrop {
  /** A rule drops a packet for good, while the network only loses a transmission. */
  readonly kind: 'drop' | 'loss' | 'reset';
  readonly from: number;
  readonly to: number;
  /** The dropped packet's type and zxid; '' for a reset. */
  readonly label: string;
  /** Virtual times of the drops or of the reset, in microseconds. Later drops of a packet may lie ahead of the cursor. */
  readonly times: readonly number[];
  /** Virtual time of the transmission that gets through; Infinity for none. */
  readonly resentAt: number;
  /** Virtual time at which the mark disappears. */
  readonly until: number;
}

/** How long a drop or reset stays visible, in virtual microseconds. */
const VISIBLE_US = 1_000_000;
/** Limits the work per frame on a busy run. */
const ENTRIES_MAX = 300;

/** Returns the latest drop in each direction and the latest reset on each link. */
export function recentDrops({ entries }: Pick<EventLog, 'entries'>, event: number, now: number): RecentDrop[] {
  const end = countUpToEvent(entries, event);
  const latest = new Map<string, RecentDrop>();
  for (const { at, node, notes } of entries.slice(Math.max(0, end - ENTRIES_MAX), end)) {
    for (const note of notes) {
      if (note.type === 'connection-reset') {
        const from = Math.min(node, note.other);
        const to = Math.max(node, note.other);
        latest.set(`${from}-${to}`, {
          kind: 'reset',
          from,
          to,
          label: '',
          times: [at],
          resentAt: Infinity,
          until: at + VISIBLE_US,
        });
      } else if (note.type === 'packet-dropped') {
        const { sender: from, receiver: to, packet, zxid, port, retriesAt, arrives } = note;
        const name = packet === 'OP' ? 'Request' : packet;
        const label = zxid > 0 && port === 'quorum' && packet !== 'PING' ? `${name} ${zxidText(zxid)}` : name;
        const times = [at, ...(arrives ? retriesAt.slice(0, -1) : retriesAt)];
        const resentAt = arrives ? (retriesAt.at(-1) ?? Infinity) : Infinity;
        const kind = note.why === 'rule' ? 'drop' : 'loss';
        const incident: RecentDrop = {
          kind,
          from,
          to,
          label,
          times,
          resentAt,
          until: (retriesAt.at(-1) ?? at) + VISIBLE_US,
        };

        // The packet that takes longest holds up the others, so it's the one to show.
        if (incident.until >= (latest.get(`${from}>${to}`)?.until ?? 0)) latest.set(`${from}>${to}`, incident);
      } else if (note.type === 'packet-retransmitted') {
        const key = `${note.sender}>${note.receiver}`;
        const incident = latest.get(key);
        // Later packets can have TCP repeat one sooner than it had planned.
        const isSame = incident?.kind === 'loss' && incident.times[0] === at - note.afterUs;
        if (isSame && incident.resentAt > at) {
          latest.set(key, {
            ...incident,
            times: incident.times.map((time) => Math.min(time, at)),
            resentAt: at,
            until: at + VISIBLE_US,
          });
        }
      }
    }
  }
  return [...latest.values()].filter(({ until }) => until > now);
}
