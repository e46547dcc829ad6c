/** Items that the threads of the connection manager and of the election send to each other and to themselves. */

import { assert } from '../../base/assert.ts';
import type { Effect, HostInput, LinkId } from '../../base/step.ts';
import type { ReceivedNotification } from './election-state.ts';
import type { Notification } from './packet.ts';
import type { Vote } from './vote.ts';

export type ElectionItem =
  /** First input of every thread. */
  | { readonly type: 'run' }
  /** For WorkerSender: a message to be sent (ToSend). */
  | { readonly type: 'to-send'; readonly to: number; readonly notification: Notification }
  /** For the Connector: it has sent its id, and the connection stays open. */
  | { readonly type: 'keep'; readonly sid: number; readonly link: LinkId }
  /** For the Listener and the Connector: the old workers have finished, and a new pair starts. */
  | { readonly type: 'install'; readonly sid: number; readonly link: LinkId }
  /** For the Listener: it connects back to a server with a smaller id (CNX-02). */
  | { readonly type: 'call-back'; readonly sid: number }
  /** For the Connector: the attempt to connect is over. */
  | { readonly type: 'dialled' }
  /** Last step of SendWorker.finish, on the thread that called it. */
  | { readonly type: 'remove-sender'; readonly sid: number; readonly generation: number }
  /** For WorkerReceiver: it polls recvQueue again. */
  | { readonly type: 'receive' }
  /** For WorkerReceiver: it passes the message to lookForLeader, because this server was LOOKING. */
  | { readonly type: 'offer'; readonly heard: ReceivedNotification }
  /** For WorkerReceiver: it replies with this vote. A null `round` stands for the logicalclock at that moment (ELEC-09). */
  | { readonly type: 'answer'; readonly to: number; readonly vote: Vote; readonly round: number | null }
  /** For lookForLeader: it polls recvqueue again. */
  | { readonly type: 'poll-recvqueue' }
  /** For lookForLeader: it connects to the servers with ids above `after`. */
  | { readonly type: 'connect-all'; readonly after: number }
  /** For lookForLeader: it has set the server's state, and returns. */
  | { readonly type: 'leave-election'; readonly vote: Vote };

export type ElectionInput = ElectionItem | HostInput;

const TYPES: readonly ElectionInput['type'][] = [
  'run',
  'to-send',
  'keep',
  'install',
  'call-back',
  'dialled',
  'remove-sender',
  'receive',
  'offer',
  'answer',
  'poll-recvqueue',
  'connect-all',
  'leave-election',
  'packet',
  'closed',
  'accepted',
  'connected',
  'refused',
  'signalled',
  'ended',
  'interrupted',
  'timeout',
  'failed',
];
const TYPE_SET: ReadonlySet<string> = new Set(TYPES);

/** Schedules the thread's own next step. */
export function continueWith(item: ElectionItem): Effect {
  return { type: 'continue', item };
}

/** Narrows an input to the types that election threads receive. Any other type is a Bug. */
export function electionInputOf(item: { readonly type: string }): ElectionInput {
  assert(isElectionInput(item), () => `an election thread got ${item.type}`);
  return item;
}

function isElectionInput(item: { readonly type: string }): item is ElectionInput {
  return TYPE_SET.has(item.type);
}
