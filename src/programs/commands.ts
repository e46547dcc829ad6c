/** Carries out a program's commands. As in Java, a request joins the client's queue on the caller's thread. */

import { unreachable } from '../base/assert.ts';
import { own } from '../base/parts.ts';
import { EVENT_THREAD_ID, SEND_THREAD_ID } from '../zookeeper/client/client-cnxn.ts';
import { onOpen, onSubmit } from '../zookeeper/client/send-thread.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { LOOKUP_US, refusalFailure, timeoutFailure, unknownPeerFailure, type CallPacket } from './calls.ts';
import { callerOf, firstIdOf, type ProgramCommand } from './program.ts';
import { mergeReport, reportedValue, type ProgramContext, type ProgramState, type ProgramTimer } from './state.ts';

type Command<T extends ProgramCommand['type']> = Extract<ProgramCommand, { readonly type: T }>;

export function performCommand(ctx: ProgramContext, command: ProgramCommand): void {
  const state = own(ctx.parts, ctx.refs.program);
  const { place } = command;
  switch (command.type) {
    case 'request':
      countOperation(ctx, state, command.id);
      state.requests = [...state.requests, { id: command.id, isSequence: isSequence(command.operation) }];
      ctx.note({ type: 'program-requested', call: command.id, place });
      onSubmit(ctx, command.operation, command.id);
      return wakeSendThread(ctx);
    case 'open':
      state.recentOperations += 1;
      onOpen(ctx);
      return wakeSendThread(ctx);
    case 'sleep':
      return addTimer(ctx, state, { id: command.id, at: ctx.now + command.us, call: null });
    case 'cancel-sleep':
      state.timers = state.timers.filter(({ id }) => id !== command.id);
      return;
    case 'warn':
      return ctx.note({ type: 'program-warned', ...command.warning, isWithdrawn: command.isWithdrawn });
    case 'reach':
      return ctx.note({ type: 'program-asserted', place: command.assertion });
    case 'call':
      return sendCall(ctx, state, command);
    case 'answer':
      return sendAnswer(ctx, command);
    case 'report':
      return report(ctx, command);
    case 'log':
      return ctx.note({ type: 'program-logged', text: command.text, place });
    case 'begin-measure':
      claimId(ctx, state, command.id);
      return ctx.note({ type: 'measure-began', call: command.id, workload: command.workload, place });
    case 'end-measure':
      return ctx.note({ type: 'measure-ended', call: command.id, error: command.error });
    case 'fail':
      if (command.kind === 'limit') Object.assign(state, { isStopped: true, timers: [], waitsAt: [] });
      return ctx.note({ type: 'program-failed', kind: command.kind, message: command.message, place });
    default:
      return unreachable(command);
  }
}

function wakeSendThread(ctx: ProgramContext): void {
  ctx.effects.push({ type: 'enqueue', to: SEND_THREAD_ID, item: { type: 'wake' } });
}

function claimId(ctx: ProgramContext, state: ProgramState, id: number): void {
  state.usedIds = id + 1 - firstIdOf(ctx.node);
}

function countOperation(ctx: ProgramContext, state: ProgramState, id: number): void {
  claimId(ctx, state, id);
  state.recentOperations += 1;
}

function addTimer(ctx: ProgramContext, state: ProgramState, timer: ProgramTimer): void {
  countOperation(ctx, state, timer.id);
  state.timers = state.timers.toSpliced(state.timers.findLastIndex(({ at }) => at <= timer.at) + 1, 0, timer);
}

function sendCall(
  ctx: ProgramContext,
  state: ProgramState,
  { id, to: peer, message, timeoutUs, place }: Command<'call'>,
): void {
  ctx.note({ type: 'call-sent', call: id, peer, message, place });
  const to = ctx.peers.indexOf(peer);
  if (to === -1) {
    const known = ctx.peers.filter((name) => name !== null);
    return addTimer(ctx, state, {
      id,
      at: ctx.now + LOOKUP_US,
      call: { peer, failure: unknownPeerFailure(peer, known) },
    });
  }

  addTimer(ctx, state, { id, at: ctx.now + timeoutUs, call: { peer, failure: timeoutFailure(peer, timeoutUs) } });
  const packet: CallPacket = { type: 'CALL', id, message };
  const refusal: CallPacket = { type: 'ANSWER', id, outcome: refusalFailure(peer) };
  ctx.effects.push({ type: 'cast', to, thread: EVENT_THREAD_ID, packet, refusal });
}

function sendAnswer(ctx: ProgramContext, { id, outcome, place }: Command<'answer'>): void {
  const to = callerOf(id);
  ctx.note({ type: 'call-answered', call: id, peer: ctx.peers[to] ?? '', outcome, place });
  const packet: CallPacket = { type: 'ANSWER', id, outcome };
  ctx.effects.push({ type: 'cast', to, thread: EVENT_THREAD_ID, packet });
}

function report(ctx: ProgramContext, { values, place }: Command<'report'>): void {
  const client = own(ctx.parts, ctx.refs.client);
  const changed = values.filter(([name, value]) => reportedValue(client.report, name) !== value);
  if (changed.length === 0) return;

  client.report = mergeReport(client.report, changed);
  ctx.note({ type: 'program-reported', values: changed, place });
}
