/**
 * LearnerHandler.sendPackets: the thread that writes the packets queued for one learner. It starts with the connection,
 * because its mailbox is that queue (queuedPackets). It writes nothing until the reader thread lets it.
 */

import { assert } from '../../base/assert.ts';
import { internedNames } from '../../base/interned-names.ts';
import { own, peek, type Ref } from '../../base/parts.ts';
import { threadId, type Item } from '../../base/step.ts';
import { isOwnTerm } from './broadcast.ts';
import type { ZabContext } from './context.ts';
import { handlerRef, type LearnerHandlerState } from './leader-state.ts';
import { isQuorumPacket, type QuorumPacket } from './packet.ts';
import { updateProposal } from './sync-limit-check.ts';
import { LEARNER_HANDLER_SENDER } from './thread-kinds.ts';

export interface StandByItem extends Item {
  readonly type: 'stand-by';
}
/** Ends the sender thread (proposalOfDeath). */
interface DeathItem extends Item {
  readonly type: 'death';
}

/** Condition on which a sender waits until it may write. */
export const sendingCondition = internedNames('sending-');

export function stepLearnerHandlerSender(ctx: ZabContext, input: Item): void {
  const ref = isOwnTerm(ctx) ? handlerRef(peek(ctx.parts, ctx.refs.leader), ctx.thread.key) : null;
  // LearnerHandler.shutdown empties the queue before it adds proposalOfDeath, so the remaining packets are not sent.
  if (ref === null || peek(ctx.parts, ref).closing || input.type === 'death') {
    ctx.thread.ending = true;
    return;
  }

  // Tested first, because most inputs are packets.
  if (isQuorumPacket(input)) return sendPacket(ctx, ref, input);
  if (input.type === 'failed') return onSendFailed(ctx, ref);

  assert(input.type === 'stand-by' || input.type === 'signalled', () => `a sender got ${input.type}`);
  if (!peek(ctx.parts, ref).sendingThreadStarted) {
    ctx.thread.blockedOn = { on: 'condition', condition: sendingCondition(ctx.thread.key), deadline: null };
  }
}

function sendPacket(ctx: ZabContext, ref: Ref<LearnerHandlerState>, packet: QuorumPacket): void {
  assert(peek(ctx.parts, ref).sendingThreadStarted, () => `${packet.type} is sent before the reader thread allows it`);
  // Only SyncLimitCheck modifies the handler. Other packets use `peek`, because `own` copies state that forked runs
  // share.
  if (packet.type === 'PROPOSAL' && peek(ctx.parts, ref).limitStarted) {
    updateProposal(own(ctx.parts, ref), packet.zxid, ctx.now);
  }
  ctx.effects.push({ type: 'send', link: peek(ctx.parts, ref).link, packet });
}

/** Closes the connection, by which the reader thread and the learner notice the failure. */
function onSendFailed(ctx: ZabContext, ref: Ref<LearnerHandlerState>): void {
  ctx.effects.push({ type: 'close', link: peek(ctx.parts, ref).link });
  ctx.thread.ending = true;
}

/**
 * Pushes the effects of LearnerHandler.shutdown on the sender thread and the connection. The caller has set `closing`,
 * which stands for the emptied queue.
 */
export function pushShutdown(ctx: ZabContext, handler: Readonly<LearnerHandlerState>): void {
  const sender = threadId(LEARNER_HANDLER_SENDER, peek(ctx.parts, ctx.refs.leader).incarnation, handler.key);
  ctx.effects.push(
    {
      type: 'atomic',
      effects: [
        { type: 'enqueue', to: sender, item: { type: 'death' } satisfies DeathItem },
        { type: 'signal', condition: sendingCondition(handler.key) },
      ],
    },
    { type: 'close', link: handler.link },
  );
}
