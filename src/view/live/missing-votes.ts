/**
 * Finds the votes that an election is missing. FastLeaderElection repeats a vote only after a silence, and doubles that
 * silence each time, so a vote that was missed once can stay missing for long.
 */

import { lengthOf } from '../../base/deque.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { listVoters } from '../../ensemble/health.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { headOf } from '../../kernel/link-index.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { haveDelivered } from '../../zookeeper/zab/quorum-cnx-manager.ts';
import { RECV_WORKER, SEND_WORKER, WORKER_RECEIVER, WORKER_SENDER } from '../../zookeeper/zab/thread-kinds.ts';
import { receivedVote, voteFrom, votesAgree } from '../../zookeeper/zab/vote-set.ts';

/** Its times are by the sender's clock. */
export interface MissingVote {
  readonly sender: ServerHandle;
  /** The first server that lacks it. */
  readonly receiver: ServerHandle;
  readonly deadline: number;
  readonly lengthUs: number;
  /** False if no vote has left the sender's queues, so that it will connect again instead. */
  readonly willResend: boolean;
}

/** A vote passes through these threads, on one side of its link or the other. */
const MESSENGERS = [WORKER_SENDER, SEND_WORKER, RECV_WORKER, WORKER_RECEIVER];

/** Returns the votes that some of these running servers lack, although they're in contact with the sender. */
export function listMissingVotes(ensemble: Ensemble, servers: readonly ServerHandle[]): MissingVote[] {
  const { world } = ensemble;
  const looking = listVoters(ensemble, servers).filter(
    ({ refs }) => peek(world.parts, refs.election).stage === 'looking',
  );

  return looking.flatMap((sender) => {
    const { deadline, notTimeoutUs } = peek(world.parts, sender.refs.election);
    if (deadline === null) return [];

    const receiver = looking.find((each) => each !== sender && lacksVote(ensemble, each, sender));
    if (receiver === undefined || isVoteOnItsWay(world, sender.node, receiver)) return [];

    const willResend = haveDelivered(peek(world.parts, sender.refs.cnx));
    return { sender, receiver, deadline, lengthUs: notTimeoutUs, willResend };
  });
}

/** Returns whether the sender's vote would be news to the receiver, and at least as good as its own. */
function lacksVote(ensemble: Ensemble, receiver: ServerHandle, sender: ServerHandle): boolean {
  const { world } = ensemble;
  if (!canRoundTrip(world, sender.node, receiver.node)) return false;

  const { config, decide } = serverContextOf(ensemble, receiver.node);
  const own = peek(world.parts, receiver.refs.election);
  const { logicalclock, proposal } = peek(world.parts, sender.refs.election);

  // Until its first timeout, the receiver is in an ordinary election.
  if (own.notTimeoutUs <= config.minNotificationUs) return false;
  if (logicalclock !== own.logicalclock) return logicalclock > own.logicalclock;
  if (decide.zab.voteBeats(own.proposal, proposal)) return false;

  const heard = voteFrom(own.recvset, sender.sid);
  return heard === null || !votesAgree(heard, receivedVote(proposal, sender.sid, 'LOOKING', 0));
}

/** Whether a link or a thread is carrying an election's message between the two. One that TCP must resend isn't. */
function isVoteOnItsWay(world: World, sender: number, receiver: ServerHandle): boolean {
  if (peek(world.parts, receiver.refs.election).recvqueue.length > 0) return true;

  const threads = [sender, receiver.node].flatMap((node) => [
    ...peek(world.parts, nodeOf(world, node).part).threads.values(),
  ]);
  return threads.some((ref) => {
    const { kind, node, mailbox, todo, reading } = peek(world.parts, ref);
    if (!MESSENGERS.includes(kind)) return false;
    if (lengthOf(mailbox) > 0 || todo.length > 0) return true;

    const next = node === receiver.node ? headOf(world, reading, node) : null;
    return next !== null && next.held === null && next.isResent !== true;
  });
}
