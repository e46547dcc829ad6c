/** The learner's connection to its leader, as the QuorumPeer thread uses it. */

import { peek } from '../../base/parts.ts';
import type { ZabContext } from './context.ts';
import type { QuorumPacket } from './packet.ts';

/**
 * Learner.readPacket. Each packet restarts the timeout: initLimit until the ack of NEWLEADER, syncLimit afterwards
 * (LIVE-09).
 */
export function awaitPacket(ctx: ZabContext): void {
  const { link, newLeaderAcked } = peek(ctx.parts, ctx.refs.learner);
  if (link === null) return;
  const { initLimit, syncLimit, tickUs } = ctx.config;
  ctx.thread.blockedOn = { on: 'read', link, deadline: ctx.now + (newLeaderAcked ? syncLimit : initLimit) * tickUs };
}

/**
 * Learner.writePacket with a flush. The SyncThread writes to the same connection, so the scheduler decides whose packet
 * is first.
 */
export function sendToLeader(ctx: ZabContext, packet: QuorumPacket): void {
  const { link } = peek(ctx.parts, ctx.refs.learner);
  if (link !== null) ctx.effects.push({ type: 'send', link, packet });
}
