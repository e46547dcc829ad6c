/** The cause of a write that has too few acks. */

import { joinFirstFew } from '../../../base/english.ts';
import { describeOffice } from '../../../view/facts/standstill-text.ts';
import type { LeaderCannotLog } from '../../../view/facts/standstill.ts';
import { describeStop, type Stop } from './servers.ts';

type Silence =
  | 'cut-off'
  | 'cut-to-leader'
  | 'cut-from-leader'
  | 'outside'
  | 'stalled'
  | 'unlogged'
  | 'unsynced'
  | 'unheard';

/** Why the leader has no ack from a voter. `deed` says what a fault did to the proposal or to its ack. */
export type MissingAck =
  | { readonly name: string; readonly why: Stop | Silence }
  | { readonly name: string; readonly why: 'caught'; readonly deed: string };

interface Unacked {
  readonly standstill: LeaderCannotLog | null;
  readonly leader: string;
  readonly client: string;
  readonly zxid: string;
  readonly acks: number;
  readonly needed: number;
  readonly missing: readonly MissingAck[];
}

const CAUGHT_MAX = 3;

export const ACK_WORDINGS = {
  unacked: ({ standstill, leader, client, zxid, acks, needed, missing }: Unacked) => {
    const count = `${acks === 0 ? 'none' : `only ${acks}`} of the ${needed} acks`;
    const kinds = [...new Set(missing.map(({ why }) => why))];
    const reasons = kinds.map((why) => describeMissing(why, missing, leader));
    const office =
      standstill === null || standstill.followers.length === 0 ? '' : `, and ${describeOffice(standstill, 'past')}`;
    return `${leader} had ${count} that it needed to commit ${client}'s write ${zxid} (${reasons.join('; ')})${office}`;
  },
};

/** Returns one clause for all the voters that have this reason. */
function describeMissing(why: MissingAck['why'], missing: readonly MissingAck[], leader: string): string {
  const names = missing.filter((each) => each.why === why).map(({ name }) => name);
  const who = joinFirstFew(names);
  const [was, link] = names.length === 1 ? ['was', 'link'] : ['were', 'links'];

  switch (why) {
    case 'cut-off':
      return `${who} ${was} cut off from ${leader}`;
    case 'cut-to-leader':
      return `the ${link} from ${who} to ${leader} ${was} cut`;
    case 'cut-from-leader':
      return `the ${link} from ${leader} to ${who} ${was} cut`;
    case 'outside':
      return `${who} ${was}n't connected to ${leader} as ${names.length === 1 ? 'a follower' : 'followers'}`;
    case 'stalled':
      return `${names.length === 1 ? `${who}'s SyncThread` : `the SyncThreads of ${who}`} had stalled`;
    case 'unlogged':
      return `${who} hadn't logged it`;
    case 'unsynced':
      return `${who} hadn't fsynced it`;
    case 'unheard':
      return `${who} had fsynced it, but ${leader} had counted no ack for that`;
    case 'caught': {
      const deeds = missing.flatMap((each) => (each.why === 'caught' ? each.deed : []));
      return deeds.length > CAUGHT_MAX ? `the network had kept back the packets to or from ${who}` : deeds.join('; ');
    }
    default:
      return describeStop(names, why);
  }
}
