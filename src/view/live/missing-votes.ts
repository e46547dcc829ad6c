/**
 * Finds the votes that an election is missing. FastLeaderElection repeats a vote only after a silence, and doubles that
 * silence each time, so a vote that was missed once can stay missing for long.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { listVoters } from '../../ensemble/health.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { localTimeAt } from '../../kernel/clock.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { clockOf } from '../../kernel/node-index.ts';
import { haveDelivered } from '../../zookeeper/zab/quorum-cnx-manager.ts';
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

/** A vote that's younger than this is probably on its way. */
const IN_FLIGHT_US = 100_000;

/** Returns the votes that some of these running servers lack, although they're in contact with the sender. */
export function listMissingVotes(ensemble: Ensemble, servers: readonly ServerHandle[], time: number): MissingVote[] {
  const { world } = ensemble;
  const looking = listVoters(ensemble, servers).filter(
    ({ refs }) => peek(world.parts, refs.election).stage === 'looking',
  );

  return looking.flatMap((sender) => {
    const { deadline, notTimeoutUs, sentAt } = peek(world.parts, sender.refs.election);
    const isInFlight = localTimeAt(clockOf(world, sender.node), time) - sentAt < IN_FLIGHT_US;
    if (deadline === null || isInFlight) return [];

    const receiver = looking.find((each) => each !== sender && lacksVote(ensemble, each, sender));
    const willResend = haveDelivered(peek(world.parts, sender.refs.cnx));
    return receiver === undefined ? [] : { sender, receiver, deadline, lengthUs: notTimeoutUs, willResend };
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
