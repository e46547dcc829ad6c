/**
 * Runs a student's program as the single thread of a simulated node. Its writes use the node's disk, and a crash can
 * occur between any two of its actions.
 */

import { allocate, makePartKind, own, peek, type Ref } from '../../base/parts.ts';
import { threadId, type Context, type Item } from '../../base/step.ts';
import type { EventRecord, Program } from '../../kernel/world.ts';
import type { ProgramAction, Json, JsonObject } from './protocol.ts';

export const SERVER_THREAD_ID = threadId(1, 0);
const STATE_FILE = 'state';

/**
 * Input for the program: a JSON line without the time. `cause` is the index of the run's entry that led to it; -1 if
 * there is none.
 */
export interface ProgramInput extends Item {
  readonly type: 'heard';
  readonly line: JsonObject;
  readonly cause: number;
}

interface PendingAction extends Item {
  readonly type: 'do';
  readonly entry: number;
  /** Action to execute; null marks the end of the program's answer. */
  readonly action: ProgramAction | null;
}

interface DiskRecord extends Item {
  readonly type: 'values';
  readonly values: JsonObject;
}

/**
 * What the server's thread reports to the run. `did`: an action was executed. `kept`: a write is durable. `answered`:
 * all actions of an answer were executed.
 */
export type LogNote =
  | { readonly type: 'did'; readonly entry: number; readonly action: ProgramAction }
  | { readonly type: 'kept'; readonly entry: number }
  | { readonly type: 'answered'; readonly entry: number };

type Input = ProgramInput | PendingAction | LogNote | { readonly type: 'begin' } | { readonly type: 'timeout' };

/** Returns what the server's thread reported during this event. */
export function logNotesOf({ notes }: EventRecord): readonly LogNote[] {
  return notes.slice() as readonly Item[] as readonly LogNote[];
}

export type TimerBias = 'first' | 'last' | null;

export interface ProgramHost {
  readonly names: readonly string[];
  readonly room: number;
  /** Whether a server's timers fire in the first or the last tenth of their ranges; null for anywhere in the range. */
  readonly biasOf: (node: number) => TimerBias;
  /** Whether the network keeps this message from arriving. */
  readonly holdsBack: (node: number, entry: number, action: Extract<ProgramAction, { do: 'send' }>) => boolean;
  /** Passes a line to the program. Returns its actions, and the index of the run's entry that records them. */
  readonly answer: (
    node: number,
    line: JsonObject,
    cause: number,
  ) => { readonly entry: number; readonly actions: readonly ProgramAction[] };
}

interface ServerMemory {
  /**
   * Running timers by name. `at` is the due time in virtual microseconds, and `cause` is the index of the run's entry
   * that set the timer.
   */
  timers: ReadonlyMap<string, { readonly at: number; readonly cause: number }>;
}
const MEMORY = makePartKind<ServerMemory>('log-server', { copy: (part) => ({ ...part }) });
type ServerContext = Context & { readonly memory: Ref<ServerMemory> };

/** Possible times between two actions, in microseconds. */
const SERVICE_TIMES = [5, 10];
export const FSYNC_TIMES = [300, 500, 800, 2000];

export function serverProgram(host: ProgramHost): Program {
  return {
    allot: (parts) => allocate(parts, MEMORY, { timers: new Map() }),
    context: (base, memory) => Object.assign(base, { memory: memory as Ref<ServerMemory> }),
    boot: ({ effects }) => void effects.push({ type: 'start', thread: SERVER_THREAD_ID, item: { type: 'begin' } }),
    step: (ctx, input) => step(ctx as ServerContext, input as Input, host),
    threadName: () => 'Server',
    serviceTimes: () => SERVICE_TIMES,
  };
}

function step(ctx: ServerContext, input: Input, host: ProgramHost): void {
  if (input.type === 'do') perform(ctx, input, host);
  else if (input.type === 'kept') ctx.note(input);
  else passToProgram(ctx, input, host);
  const deadline = Math.min(...[...peek(ctx.parts, ctx.memory).timers.values()].map(({ at }) => at));
  ctx.thread.blockedOn = deadline === Infinity ? null : { on: 'queue', deadline };
}

function passToProgram(ctx: ServerContext, input: Input, host: ProgramHost): void {
  const { line, cause } = toProgramInput(ctx, input, host);
  const { entry, actions } = host.answer(ctx.node, { ...line, now: ctx.now / 1000 }, cause);
  const todo: (ProgramAction | null)[] = [...actions];
  if (actions.some((action) => action.do === 'persist')) todo.push(null);
  for (const action of todo) {
    const item: PendingAction = { type: 'do', entry, action };
    ctx.effects.push({ type: 'continue', item });
  }
}

function toProgramInput(
  ctx: ServerContext,
  input: Input,
  { names, room }: ProgramHost,
): Pick<ProgramInput, 'line' | 'cause'> {
  if (input.type === 'heard') return input;
  const { timers } = peek(ctx.parts, ctx.memory);
  if (input.type === 'timeout') {
    const [name, { cause }] = [...timers].find(([, { at }]) => at <= ctx.now) ?? ['', { cause: -1 }];
    own(ctx.parts, ctx.memory).timers = new Map([...timers].filter(([other]) => other !== name));
    return { line: { event: 'timer', now: 0, name }, cause };
  }

  own(ctx.parts, ctx.memory).timers = new Map();
  if (!ctx.disk.exists(STATE_FILE)) ctx.effects.push({ type: 'create', file: STATE_FILE });
  const me = names[ctx.node] ?? '';
  return { line: { event: 'start', now: 0, me, servers: names, disk: readStoredValues(ctx), room }, cause: -1 };
}

function readStoredValues({ disk }: ServerContext): JsonObject {
  const stored = new Map<string, Json>();
  for (let i = 0; i < disk.records(STATE_FILE); i++) {
    const record = disk.record(STATE_FILE, i) as DiskRecord | null;
    for (const [key, value] of Object.entries(record?.values ?? {})) {
      if (value === null) stored.delete(key);
      else stored.set(key, value);
    }
  }
  return Object.fromEntries(stored);
}

function perform(
  ctx: ServerContext,
  { entry, action }: PendingAction,
  { names, biasOf, holdsBack }: ProgramHost,
): void {
  const note: LogNote = action === null ? { type: 'answered', entry } : { type: 'did', entry, action };
  ctx.note(note);
  if (action === null) return;
  if (action.do === 'send') {
    if (holdsBack(ctx.node, entry, action)) return;
    const line = { event: 'message', now: 0, from: names[ctx.node] ?? '', message: action.message };
    const packet: ProgramInput = { type: 'heard', line, cause: entry };
    ctx.effects.push({ type: 'cast', to: action.to, thread: SERVER_THREAD_ID, packet });
  } else if (action.do === 'persist') {
    const record: DiskRecord = { type: 'values', values: action.values };
    const kept: LogNote & Item = { type: 'kept', entry };
    ctx.effects.push(
      { type: 'append', file: STATE_FILE, record, bytes: JSON.stringify(action.values).length },
      { type: 'fsync', files: [STATE_FILE] },
      { type: 'continue', item: kept },
    );
  } else if (action.do === 'timer') {
    const { timers } = peek(ctx.parts, ctx.memory);
    const others = new Map([...timers].filter(([name]) => name !== action.name));
    if (action.after !== null) {
      others.set(action.name, { at: drawDueTime(ctx, action.name, action.after, biasOf(ctx.node)), cause: entry });
    }
    own(ctx.parts, ctx.memory).timers = others;
  }
}

/**
 * Draws a timer's due time, at least one microsecond ahead. A timer of length 0 that restarts itself would otherwise
 * stop virtual time.
 */
function drawDueTime(
  ctx: ServerContext,
  name: string,
  [least, most]: readonly [number, number],
  bias: TimerBias,
): number {
  const from = Math.floor(least * 1000);
  const to = Math.floor(most * 1000);
  const width = bias === null ? to - from : Math.floor((to - from) / 10);
  return ctx.now + Math.max(1, (bias === 'last' ? to - width : from) + ctx.draw(`timer ${name}`, width + 1));
}
