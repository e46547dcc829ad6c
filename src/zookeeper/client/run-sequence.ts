/**
 * Runs commands that consist of several requests. Each is a generator that yields an operation and receives its answer,
 * similar to the sequential Java code.
 *
 * A client's memory must be plain data, so the generator itself cannot be stored. Only the answers are. For each step
 * the program runs again from its start with these answers. It must therefore depend on nothing else.
 */

import { unreachable } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import { enterBarrier, leaveBarrier } from './barrier-recipe.ts';
import { answerSequence } from './client-cnxn.ts';
import type { ClientState, Held } from './client-state.ts';
import type { ClientContext } from './context.ts';
import type { ClientDecisions } from './decisions.ts';
import type { SequenceOperation } from './items.ts';
import { releaseLock, acquireLock } from './lock-recipe.ts';
import { offer, take } from './queue-recipe.ts';
import { delQuota, listQuota, setQuota } from './quota-commands.ts';
import type { OperationResult, ProgramRequest, Await, Program, RunningSequence, SequenceOutcome } from './sequence.ts';
import { deleteAll, lsRecursive, setAclRecursive } from './tree-commands.ts';

/** Replays the answers and returns the next request, or the outcome. */
export function nextOf(running: RunningSequence, decide: ClientDecisions): ProgramRequest | SequenceOutcome {
  const program = programOf(running.command, running, decide);
  let turn = program.next();
  for (const answer of running.answers) {
    // An explanation switches a bug off in mid-run, and the program that takes over may need fewer answers.
    if (turn.done === true) break;
    turn = program.next(answer);
  }
  return turn.value;
}

function programOf(command: SequenceOperation, { tag, held }: RunningSequence, decide: ClientDecisions): Program {
  switch (command.op) {
    case 'deleteall':
      return deleteAll(command.path, command.batchSize);
    case 'ls-recursive':
      return lsRecursive(command.path, command.watch);
    case 'setAcl-recursive':
      return setAclRecursive(command.path, command.acl, command.version);
    case 'setquota':
      return setQuota(command.path, command.limit, command.value);
    case 'listquota':
      return listQuota(command.path);
    case 'delquota':
      return delQuota(command.path, command.limit);
    case 'lock':
      return decide.acquires(command.path, tag, decide);
    case 'elect':
      return acquireLock(command.path, tag, decide);
    case 'unlock':
      return decide.releases(held);
    case 'resign':
      return releaseLock(held);
    case 'guarded-set':
      return decide.writesGuarded(command.target, command.data, held, decide);
    case 'offer':
      return offer(command.path, command.data, tag);
    case 'take':
      return take(command.path, decide);
    case 'enter':
      return enterBarrier(command.path, command.size, tag);
    case 'leave':
      return leaveBarrier(command.path, held, decide);
    default:
      return unreachable(command);
  }
}

export function isOutcome(next: ProgramRequest | SequenceOutcome): next is SequenceOutcome {
  return 'output' in next;
}

/**
 * Makes a program wait for an event. If the event arrived before the program requested it, the program continues at
 * once.
 */
export function awaitEvent(ctx: ClientContext, client: ClientState, running: RunningSequence, requested: Await): void {
  const { call, heard, answers } = running;
  const { path, before, others = [], forUs } = requested;

  // After a timeout the program continues the same wait, which is not noted again.
  const goesOn = answers.findLast((answer) => answer.path !== undefined)?.path === '';
  if (path !== '' && !goesOn) ctx.note({ type: 'client-waits', call, path, before });
  const at = heard.findIndex((each) => each.path === path || others.includes(each.path));
  const more = {
    ...(others.length === 0 ? {} : { waitsToo: others }),
    ...(forUs === undefined ? {} : { wakesAt: ctx.now + forUs }),
  };

  const waiting: RunningSequence =
    at === -1 ? { ...running, ...more, waits: path } : { ...running, heard: heard.toSpliced(at, 1) };
  client.sequences = client.sequences.map((each) => (each === running ? waiting : each));
  const early = heard[at];
  if (early !== undefined) answerSequence(ctx, call, { ...eventFor(more, early.path), event: early.event });
}

const EVENT: OperationResult = { error: 'OK', result: null };

/** Returns the answer to a wait. It contains the path only if the program waits for several paths or has a timeout. */
function eventFor({ waitsToo, wakesAt }: Pick<RunningSequence, 'waitsToo' | 'wakesAt'>, path: string): OperationResult {
  return waitsToo === undefined && wakesAt === undefined ? EVENT : { ...EVENT, path };
}

/**
 * Passes a watch event to the running programs. Programs that wait for this path continue. The others store the event,
 * because they may request it later.
 */
export function dispatchWatchEvent(ctx: ClientContext, path: string, event: string): void {
  const client = own(ctx.parts, ctx.refs.client);
  for (const running of client.sequences) {
    const { call, waits, waitsToo } = running;
    if (waits === path || waitsToo?.includes(path) === true) {
      answerSequence(ctx, call, { ...eventFor(running, path), event });
    } else {
      client.sequences = client.sequences.map((each) =>
        each.call === call ? { ...each, heard: [...each.heard, { path, event }] } : each,
      );
    }
  }
}

/** Continues the programs whose wait has timed out. */
export function wakeSequences(ctx: ClientContext): void {
  const { sequences } = peek(ctx.parts, ctx.refs.client);
  for (const running of sequences) {
    if (running.wakesAt !== undefined && running.wakesAt <= ctx.now) {
      answerSequence(ctx, running.call, eventFor(running, ''));
    }
  }
}

/** Returns the virtual time of the earliest timeout; Infinity if there is none. */
export function sequencesWakeAt({ sequences }: Readonly<ClientState>): number {
  return sequences.reduce((first, { wakesAt = Infinity }) => Math.min(first, wakesAt), Infinity);
}

/** Returns the locks, elections and barriers that the application believes it holds after a command. */
export function heldAfter(
  held: readonly Held[],
  command: SequenceOperation,
  { error, output }: SequenceOutcome,
): readonly Held[] {
  const { op, path } = command;
  const node = output[0]?.key === 'path' ? output[0].path : null;
  if (error !== 'OK') return held;
  if (op === 'unlock' || op === 'resign' || op === 'leave') return held.filter((each) => each.path !== path);

  if ((op === 'lock' || op === 'elect' || op === 'enter') && node !== null) {
    return [...held.filter((each) => each.path !== path), { path, node }];
  }

  return held;
}
