/**
 * The stored trace: 32 bytes per event, in typed arrays that are split into blocks. A row holds time, node, thread,
 * kind, zxid and cause. A replay restores the full event with its notes. Long runs drop their oldest blocks.
 */

import { assert } from '../base/assert.ts';
import { firstIndexBeyond } from '../base/binary-search.ts';
import type { Effect, Item } from '../base/step.ts';
import type { EventRecord } from '../kernel/world.ts';

const ROWS_PER_BLOCK = 65_536;
/** Number of blocks that a trace keeps, enough for four million events. */
const BLOCKS_MAX = 64;
const KINDS_MAX = 65_536;

interface Block {
  readonly at: Float64Array;
  readonly thread: Float64Array;
  readonly zxid: Float64Array;
  readonly cause: Uint32Array;
  readonly node: Int16Array;
  /** Index into `Trace.kinds`. */
  readonly kind: Uint16Array;
}

export interface Trace {
  /** Blocks of rows; null for a dropped block. */
  readonly blocks: (Block | null)[];
  /** Number of the first event that is still stored. */
  first: number;
  length: number;
  /** Names of the kinds of event: the type of the input or `input>effect`. */
  readonly kinds: string[];
  readonly kindIndex: Map<string, Map<string, number>>;
}

export function makeTrace(): Trace {
  return { blocks: [], first: 1, length: 0, kinds: [], kindIndex: new Map() };
}

/** One stored row. Event numbers start at 1. */
export interface TraceRow {
  readonly id: number;
  readonly at: number;
  readonly node: number;
  readonly thread: number;
  readonly kind: string;
  readonly zxid: number;
  readonly cause: number;
}

export function appendTraceRow(trace: Trace, record: EventRecord): void {
  const index = trace.length % ROWS_PER_BLOCK;
  if (index === 0 && trace.length === trace.blocks.length * ROWS_PER_BLOCK) addBlock(trace);
  const block = trace.blocks[Math.floor(trace.length / ROWS_PER_BLOCK)];
  assert(block !== undefined && block !== null, 'a block for the row');
  assert(record.id === trace.length + 1, 'rows in the order of events');
  block.at[index] = record.at;
  block.thread[index] = record.thread;
  block.zxid[index] = zxidOf(record);
  block.cause[index] = record.cause;
  block.node[index] = record.node;
  block.kind[index] = kindIndexOf(trace, record);
  trace.length += 1;
}

function addBlock(trace: Trace): void {
  const { blocks } = trace;
  blocks.push(makeBlock());
  const forgotten = blocks.length - BLOCKS_MAX;
  if (forgotten <= 0) return;

  blocks[forgotten - 1] = null;
  trace.first = Math.max(trace.first, forgotten * ROWS_PER_BLOCK + 1);
}

function makeBlock(): Block {
  return {
    at: new Float64Array(ROWS_PER_BLOCK),
    thread: new Float64Array(ROWS_PER_BLOCK),
    zxid: new Float64Array(ROWS_PER_BLOCK),
    cause: new Uint32Array(ROWS_PER_BLOCK),
    node: new Int16Array(ROWS_PER_BLOCK),
    kind: new Uint16Array(ROWS_PER_BLOCK),
  };
}

/** Returns the item that the event sends, appends or enqueues; otherwise its input. */
export function eventPayload(record: { readonly input: Item | null; readonly effect: Effect | null }): Item | null {
  const { effect, input } = record;
  if (effect !== null) {
    if (effect.type === 'send') return effect.packet;
    if (effect.type === 'append') return effect.record;
    if (effect.type === 'enqueue' || effect.type === 'start') return effect.item;
  }
  return input;
}

function zxidOf(record: EventRecord): number {
  return eventPayload(record)?.zxid ?? record.input?.zxid ?? -1;
}

function kindIndexOf(trace: Trace, record: EventRecord): number {
  const input = record.input === null ? '' : record.input.type;
  const effect = record.effect === null ? '' : record.effect.type;
  let byEffect = trace.kindIndex.get(input);
  if (byEffect === undefined) {
    byEffect = new Map();
    trace.kindIndex.set(input, byEffect);
  }

  let index = byEffect.get(effect);
  if (index === undefined) {
    index = trace.kinds.length;
    assert(index < KINDS_MAX, 'too many names of what happens');
    trace.kinds.push(effect === '' ? input : `${input}>${effect}`);
    byEffect.set(effect, index);
  }

  return index;
}

/** Returns the row of event `id`; null if it is not stored. */
export function traceRowAt(trace: Trace, id: number): TraceRow | null {
  if (id < trace.first || id > trace.length) return null;
  const block = trace.blocks[Math.floor((id - 1) / ROWS_PER_BLOCK)];
  const i = (id - 1) % ROWS_PER_BLOCK;
  if (block === undefined || block === null) return null;
  return {
    id,
    at: block.at[i] ?? 0,
    node: block.node[i] ?? -1,
    thread: block.thread[i] ?? -1,
    kind: trace.kinds[block.kind[i] ?? 0] ?? '',
    zxid: block.zxid[i] ?? -1,
    cause: block.cause[i] ?? 0,
  };
}

/** Number of the last event at or before `time`. */
export function lastEventAtOrBefore(trace: Trace, time: number): number {
  return firstIndexBeyond(trace.length, (i) => (traceRowAt(trace, i + 1)?.at ?? Infinity) > time);
}

/** Copies the trace up to event `id`, so that a fork can continue it. Full blocks are shared. */
export function copyTrace(trace: Trace, id: number): Trace {
  const length = Math.min(trace.length, id);
  const blocks = trace.blocks.slice(0, Math.ceil(length / ROWS_PER_BLOCK));
  const last = blocks[blocks.length - 1];
  const isForgotten = length < trace.first;
  if (length % ROWS_PER_BLOCK !== 0) {
    blocks[blocks.length - 1] = isForgotten || last === undefined || last === null ? makeBlock() : copyBlock(last);
  }

  const kindIndex: Trace['kindIndex'] = new Map();
  for (const [input, byEffect] of trace.kindIndex) kindIndex.set(input, new Map(byEffect));
  return { blocks, first: isForgotten ? length + 1 : trace.first, length, kinds: trace.kinds.slice(), kindIndex };
}

function copyBlock({ at, thread, zxid, cause, node, kind }: Block): Block {
  return {
    at: at.slice(),
    thread: thread.slice(),
    zxid: zxid.slice(),
    cause: cause.slice(),
    node: node.slice(),
    kind: kind.slice(),
  };
}
