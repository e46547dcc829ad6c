/**
 * Selects the parts of an event that enter `traceHash`: its time, actor, input, effect and object, and the event that
 * caused it. They are codes of names and plain numbers. Notes are left out, so a run has the same hash with and without
 * tracing.
 */

import { unreachable } from '../base/assert.ts';
import { hashString, type Hash64 } from '../base/hash.ts';
import { mix, mixed, highLane } from '../base/mix.ts';
import type { Effect, Item } from '../base/step.ts';
import type { EventRecord } from './world.ts';

export function rollEvent(hash: Hash64, record: EventRecord): void {
  const { at, node, slot, cause, thread, input, effect } = record;
  const who = Math.imul(node + 2, 0x9e3779b1) ^ Math.imul(slot + 2, 0x85ebca6b);
  mix(hash.lo ^ at ^ who, hash.hi ^ highLane(at) ^ Math.imul(cause + 1, 0xc2b2ae35));
  const lo = (mixed[0] ?? 0) ^ threadCode(thread);
  const hi = mixed[1] ?? 0;
  mix(input === null ? lo : lo ^ codeOfInput(input), effect === null ? hi : hi ^ codeOfEffect(effect));
  hash.lo = mixed[0] ?? 0;
  hash.hi = mixed[1] ?? 0;
}

/** Fields of inputs from the host. A program's item may share the type name and have none of these fields. */
interface HostFields extends Item {
  readonly link?: number;
  readonly packet?: Item;
  readonly how?: string;
  readonly error?: string;
}

function codeOfInput(input: HostFields): number {
  const { type, link, packet } = input;
  const code = link === undefined ? 0 : Math.imul(link, 0x2545f491);
  if (type === 'packet' && packet !== undefined) return code ^ PACKET ^ codeOfItem(packet);

  const { how, error } = input;
  const subject = packet === undefined ? numberCode(input.zxid ?? -1) : codeOfItem(packet);
  const outcome =
    (how === undefined ? 0 : Math.imul(codeOf(how), 3)) ^ (error === undefined ? 0 : Math.imul(codeOf(error), 7));
  return code ^ codeOf(type) ^ subject ^ outcome;
}

function codeOfEffect(effect: Effect): number {
  switch (effect.type) {
    case 'send':
      return 0x1b873593 ^ Math.imul(effect.link, 0x2545f491) ^ codeOfItem(effect.packet);
    case 'cast':
      return 0x1f123bb5 ^ Math.imul(effect.to + 1, 0x2545f491) ^ codeOfItem(effect.packet);
    case 'enqueue':
      return 0x2f0b4c47 ^ threadCode(effect.to) ^ codeOfItem(effect.item);
    case 'start':
      return 0x3c6ef372 ^ threadCode(effect.thread) ^ codeOfItem(effect.item);
    case 'append':
      return (
        0x5be0cd19 ^ Math.imul(codeOf(effect.file), 3) ^ Math.imul(effect.bytes, 0x2545f491) ^ codeOfItem(effect.record)
      );
    case 'atomic':
      return codeOfAll(effect.effects);
    case 'fsync':
      return effect.files.reduce((code, file) => Math.imul(code, 31) ^ codeOf(file), 0x510e527f);
    default:
      return codeOf(effect.type) ^ operandOf(effect);
  }
}

function codeOfAll(effects: readonly Effect[]): number {
  let code = 0x1f83d9ab;
  for (const effect of effects) code = Math.imul(code, 31) ^ codeOfEffect(effect);
  return code;
}

function codeOfItem(item: Item): number {
  return Math.imul(codeOf(item.type), 5) ^ numberCode(item.zxid ?? -1);
}

type Simple = Exclude<Effect, { type: 'send' | 'cast' | 'enqueue' | 'start' | 'append' | 'atomic' | 'fsync' }>;

function operandOf(effect: Simple): number {
  switch (effect.type) {
    case 'connect':
      return codeOf(effect.port) ^ Math.imul(effect.to + 1, 0x2545f491);
    case 'listen':
    case 'unlisten':
      return Math.imul(codeOf(effect.port), 3);
    case 'close':
      return Math.imul(effect.link, 0x2545f491);
    case 'create':
    case 'delete':
      return Math.imul(codeOf(effect.file), 3);
    case 'rename':
      return Math.imul(codeOf(effect.from), 3) ^ Math.imul(codeOf(effect.to), 5);
    case 'truncate':
      return Math.imul(codeOf(effect.file), 3) ^ Math.imul(effect.records + 1, 0x2545f491);
    case 'signal':
      return Math.imul(codeOf(effect.condition), 3);
    case 'interrupt':
      return threadCode(effect.thread);
    case 'exit':
      return Math.imul(codeOf(effect.reason), 3);
    case 'continue':
      return 0;
    default:
      return unreachable(effect);
  }
}

function threadCode(id: number): number {
  return Math.imul(id, 0x9e3779b1) ^ Math.imul(highLane(id), 0x85ebca6b);
}

function numberCode(n: number): number {
  return Math.imul(n, 0x27d4eb2f) ^ Math.imul(highLane(n), 0x165667b1);
}

/**
 * Cache of recent names and their codes. A name's place depends on its length and three of its characters, which is
 * faster than a Map.
 */
const PLACES = 1024;
const names: (string | null)[] = Array.from({ length: PLACES }, () => null);
const codes = new Int32Array(PLACES);

function codeOf(name: string): number {
  const { length } = name;
  const place =
    length === 0
      ? 0
      : (length * 131 + name.charCodeAt(0) * 29 + name.charCodeAt(length >> 1) * 7 + name.charCodeAt(length - 1)) %
        PLACES;
  if (names[place] !== name) {
    // The key is stored last, because a watchdog can interrupt any call.
    names[place] = null;
    codes[place] = hashString(name);
    names[place] = name;
  }
  return codes[place] ?? 0;
}

const PACKET = codeOf('packet');
