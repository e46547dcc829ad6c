/** Runs a program on its client's EventThread, where replies, watch events, calls, and timers arrive in one queue. */

import { unreachable } from '../base/assert.ts';
import { own, peek, replace } from '../base/parts.ts';
import { isClosed } from '../zookeeper/client/client-cnxn.ts';
import type { EventThreadItem } from '../zookeeper/client/items.ts';
import { refusalFailure, type CallPacket } from './calls.ts';
import { performCommand } from './commands.ts';
import { NO_TURN, takeTurn } from './history.ts';
import { findExceededLimit } from './limits.ts';
import {
  callerOf,
  firstIdOf,
  type CallOutcome,
  type ConnectionState,
  type ProgramEvent,
  type ZooKeeperReply,
} from './program.ts';
import { makeProgramState, type ProgramContext } from './state.ts';

type ThreadInput = EventThreadItem | CallPacket | { readonly type: 'timeout' };
type StateItem = Extract<EventThreadItem, { readonly type: 'state' }>;

const CONNECTION_STATES: Readonly<Record<StateItem['state'], ConnectionState | null>> = {
  SyncConnected: 'connected',
  ConnectedReadOnly: 'connected',
  Disconnected: 'suspended',
  AuthFailed: null, // Closed follows
  Expired: 'lost',
  Closed: 'lost',
};

const SECOND_US = 1_000_000;

export function stepProgram(ctx: ProgramContext, input: ThreadInput): void {
  handle(ctx, input);
  const [next] = peek(ctx.parts, ctx.refs.program).timers;
  if (next !== undefined) ctx.thread.blockedOn = { on: 'queue', deadline: Math.max(next.at, ctx.now) };
}

function handle(ctx: ProgramContext, input: ThreadInput): void {
  switch (input.type) {
    case 'run':
      return replace(ctx.parts, ctx.refs.program, makeProgramState(peek(ctx.parts, ctx.refs.program).usedIds));
    case 'state':
      return onState(ctx, input);
    case 'finished':
      return onReply(ctx, input.call, false, { error: input.error, result: input.result, output: [] });
    case 'sequence-finished':
      return onReply(ctx, input.call, true, { error: input.error, result: null, output: input.output });
    case 'watched':
      return feed(ctx, { type: 'watch', event: input.event, path: input.path, consumed: input.consumed });
    case 'CALL':
      return onCall(ctx, input.id, input.message);
    case 'ANSWER':
      return endTimer(ctx, input.id, input.outcome);
    case 'timeout':
      return endTimer(ctx, peek(ctx.parts, ctx.refs.program).timers[0]?.id ?? -1, null);
    default:
      return unreachable(input);
  }
}

/** The program starts once its process has a session, as it does under the library's `program`. */
function onState(ctx: ProgramContext, item: StateItem): void {
  const state = CONNECTION_STATES[item.state];
  const { turn, usedIds } = peek(ctx.parts, ctx.refs.program);
  if (state === null) return;
  if (turn !== NO_TURN) {
    feed(ctx, { type: 'connection', state });
  } else if (state === 'connected') {
    ctx.note({ type: 'program-started', entry: ctx.history.program.entry });
    runTurn(ctx, {
      type: 'start',
      name: ctx.config.name,
      seed: ctx.draw('program', 0x4000_0000),
      firstId: firstIdOf(ctx.node) + usedIds,
    });
  } else if (isClosed(ctx)) {
    performCommand(ctx, { type: 'open', place: null });
  }
}

/** Ignores the replies to a script's requests, and those in the middle of a sequence. */
function onReply(ctx: ProgramContext, id: number, isSequence: boolean, reply: ZooKeeperReply): void {
  const { requests } = peek(ctx.parts, ctx.refs.program);
  const index = requests.findIndex((request) => request.id === id && request.isSequence === isSequence);
  if (index === -1) return;

  own(ctx.parts, ctx.refs.program).requests = requests.toSpliced(index, 1);
  feed(ctx, { type: 'reply', id, reply });
}

function onCall(ctx: ProgramContext, id: number, message: string): void {
  const from = ctx.peers[callerOf(id)] ?? '';
  ctx.note({ type: 'call-received', call: id, peer: from, message });
  if (isRunning(ctx)) runTurn(ctx, { type: 'call', id, from, message });
  else performCommand(ctx, { type: 'answer', id, outcome: refusalFailure(ctx.config.name), place: null });
}

/** Ends a sleep or a call. An answer that comes after its call's timeout finds no timer. */
function endTimer(ctx: ProgramContext, id: number, answer: CallOutcome | null): void {
  const { timers } = peek(ctx.parts, ctx.refs.program);
  const timer = timers.find((each) => each.id === id);
  if (timer === undefined) return;

  own(ctx.parts, ctx.refs.program).timers = timers.filter((each) => each !== timer);
  if (timer.call === null) return feed(ctx, { type: 'wake', id });

  const outcome = answer ?? timer.call.failure;
  ctx.note({ type: 'call-ended', call: id, peer: timer.call.peer, outcome });
  feed(ctx, { type: 'call-end', id, outcome });
}

function isRunning(ctx: ProgramContext): boolean {
  const { turn, isStopped } = peek(ctx.parts, ctx.refs.program);
  return turn !== NO_TURN && !isStopped;
}

function feed(ctx: ProgramContext, event: ProgramEvent): void {
  if (isRunning(ctx)) runTurn(ctx, event);
}

function runTurn(ctx: ProgramContext, event: ProgramEvent): void {
  const program = own(ctx.parts, ctx.refs.program);
  const { state, session } = peek(ctx.parts, ctx.refs.client);
  const { id, output, size } = takeTurn(ctx.history, program.turn, { event, nowMs: ctx.now / 1000, state, session });
  program.turn = id;
  program.waitsAt = output.waitsAt;
  program.historySize += size;
  if (ctx.now - program.countedSince >= SECOND_US) {
    program.countedSince = ctx.now;
    program.recentOperations = 0;
  }

  for (const command of output.commands) {
    const message = findExceededLimit(program, peek(ctx.parts, ctx.refs.client).report, isClosed(ctx));
    performCommand(ctx, message === null ? command : { type: 'fail', kind: 'limit', message, place: command.place });
    if (program.isStopped) return;
  }
}
