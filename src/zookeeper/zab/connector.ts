/** QuorumCnxManager.QuorumConnectionReqThread: one attempt to connect to one server, without a retry. */

import { assert } from '../../base/assert.ts';
import { own } from '../../base/parts.ts';
import type { Effect, Item, LinkId } from '../../base/step.ts';
import type { ZabContext } from './context.ts';
import { continueWith, electionInputOf } from './election-item.ts';
import { resolvesPeer } from './host-name.ts';
import { ELECTION_PORT, type InitialMessage } from './packet.ts';
import { installWorkers, removeSender, replaceWorkers } from './quorum-cnx-manager.ts';
import { nodeOfServer } from './quorum-config.ts';

export function stepConnector(ctx: ZabContext, item: Item): void {
  const input = electionInputOf(item);
  switch (input.type) {
    case 'run':
      connectTo(ctx);
      return;
    case 'connected':
      startConnection(ctx, input.link);
      return;
    case 'refused':
    case 'timeout':
    case 'interrupted':
      ctx.note({ type: 'election-connection', peer: ctx.thread.key, how: 'refused' });
      leave(ctx);
      return;
    case 'keep':
      ctx.note({ type: 'election-connection', peer: input.sid, how: 'dialled' });
      if (replaceWorkers(ctx, input.sid, input.link)) ctx.effects.push(continueWith({ type: 'dialled' }));
      return;
    case 'remove-sender':
      removeSender(ctx, input.sid, input.generation);
      return;
    case 'install':
      installWorkers(ctx, input.sid, input.link);
      ctx.effects.push(continueWith({ type: 'dialled' }));
      return;
    case 'dialled':
      leave(ctx);
      return;
    case 'failed':
      onFailed(ctx, input.effect);
      return;
    default:
      assert(false, `a Connector got ${input.type}`);
  }
}

function connectTo(ctx: ZabContext): void {
  const node = nodeOfServer(ctx, ctx.thread.key) ?? ctx.nodeWithId(ctx.thread.key);
  if (node === -1 || !resolvesPeer(ctx, node)) return leave(ctx);
  ctx.effects.push({ type: 'connect', to: node, port: ELECTION_PORT });
  ctx.thread.blockedOn = { on: 'connect', deadline: ctx.now + ctx.config.cnxTimeoutUs };
}

/**
 * Sends this server's id. If the other id is larger, this server then closes the connection, and the other one connects
 * back (CNX-01, CNX-02).
 */
function startConnection(ctx: ZabContext, link: LinkId): void {
  const sid = ctx.thread.key;
  const initial: InitialMessage = { type: 'INITIAL', sid: ctx.config.sid };
  ctx.effects.push({ type: 'send', link, packet: initial });
  if (sid > ctx.config.sid) {
    ctx.note({ type: 'election-connection', peer: sid, how: 'handed-to-larger-id' });
    ctx.effects.push({ type: 'close', link }, continueWith({ type: 'dialled' }));
  } else {
    ctx.effects.push(continueWith({ type: 'keep', sid, link }));
  }
}

function onFailed(ctx: ZabContext, effect: Effect): void {
  if (effect.type === 'send') ctx.effects.push({ type: 'close', link: effect.link });
  ctx.effects.push(continueWith({ type: 'dialled' }));
}

/** Ends the attempt. Only then may another one to the same server begin (CNX-05). */
function leave(ctx: ZabContext): void {
  const cnx = own(ctx.parts, ctx.refs.cnx);
  assert(cnx.dialling.includes(ctx.thread.key), 'an attempt to connect ends twice');
  cnx.dialling = cnx.dialling.filter((sid) => sid !== ctx.thread.key);
  ctx.thread.ending = true;
}
