/**
 * Replaces Node's random functions by draws from the seed of the simulation. This includes UUIDs and keys, which would
 * otherwise differ between runs.
 */

import nodeCrypto from 'node:crypto';
import { draw, makeKey, streamOf } from '../base/random.ts';
import { withRealFallback, type GlobalReplacement, type SimulationStatus } from './patch-globals.ts';

type View = NodeJS.ArrayBufferView | ArrayBufferLike;

export function randomReplacements(seed: string, status: SimulationStatus): GlobalReplacement[] {
  const key = makeKey(`chance of applications ${seed}`);
  const stream = streamOf('chance');
  let drawn = 0;
  const next = (): number => draw(key, stream, drawn++);
  /** Random fraction with 53 bits, like Math.random. */
  const random = (): number => ((next() >>> 5) * 0x400_0000 + (next() >>> 6)) / 0x20_0000_0000_0000;
  const fill = <T extends View>(view: T, offset?: number, size?: number): T => {
    const bytes = selectBytes(view, offset, size);
    for (let i = 0; i < bytes.length; i++) bytes[i] = next();
    return view;
  };

  const randomBytes = (size: number, then?: Callback<Buffer>): unknown =>
    returnOrCallBack(fill(Buffer.alloc(size)), then);
  const randomInt = (...args: unknown[]): unknown => {
    const [first = 0, second] = args.filter((each) => typeof each === 'number');
    const [min, max] = second === undefined ? [0, first] : [first, second];
    const then = args.find((each) => typeof each === 'function') as Callback<number> | undefined;
    return returnOrCallBack(min + Math.floor(random() * (max - min)), then);
  };

  /** `randomFill(view, offset?, size?, callback)`. */
  const randomFill = (view: View, ...rest: unknown[]): unknown => {
    const [offset, size] = rest.filter((each) => typeof each === 'number');
    return returnOrCallBack(fill(view, offset, size), rest.at(-1) as Callback<View>);
  };

  const keyOf = (type: string, { length }: { readonly length: number }): unknown => {
    if (type !== 'hmac' && type !== 'aes') {
      throw new TypeError(`the key type must be "hmac" or "aes", but got "${type}"`);
    }
    return nodeCrypto.createSecretKey(fill(Buffer.alloc(Math.floor(length / 8))));
  };

  const generateKey = (type: string, options: { readonly length: number }, then: Callback<unknown>): unknown =>
    returnOrCallBack(keyOf(type, options), then);
  const randomUUID = (): string => formatUuid(4, fill(Buffer.alloc(16)));
  const randomUUIDv7 = (): string => {
    const bytes = fill(Buffer.alloc(16));
    // It starts with the time, and `Date` is virtual too.
    bytes.writeUIntBE(Date.now(), 0, 6);
    return formatUuid(7, bytes);
  };

  const { webcrypto } = nodeCrypto;
  const getRandomValues = withRealFallback(
    status,
    (view: View) => fill(view),
    webcrypto.getRandomValues.bind(webcrypto),
  );

  const bytesOrReal = withRealFallback(status, randomBytes, nodeCrypto.randomBytes);

  return [
    { in: Math, values: { random: withRealFallback(status, random, Math.random) } },
    // `getRandomValues` of node:crypto calls this method, so it needs no replacement of its own.
    {
      in: webcrypto,
      values: {
        getRandomValues,
        randomUUID: withRealFallback(status, randomUUID, webcrypto.randomUUID.bind(webcrypto)),
      },
    },
    {
      in: nodeCrypto,
      values: {
        randomUUID: withRealFallback(status, randomUUID, nodeCrypto.randomUUID),
        randomUUIDv7: withRealFallback(status, randomUUIDv7, nodeCrypto.randomUUIDv7),
        randomBytes: bytesOrReal,
        // Its deprecated aliases.
        pseudoRandomBytes: bytesOrReal,
        prng: bytesOrReal,
        rng: bytesOrReal,
        randomFillSync: withRealFallback(status, fill, nodeCrypto.randomFillSync),
        randomFill: withRealFallback(status, randomFill, nodeCrypto.randomFill),
        generateKeySync: withRealFallback(status, keyOf, nodeCrypto.generateKeySync),
        generateKey: withRealFallback(status, generateKey, nodeCrypto.generateKey),
        randomInt: withRealFallback(status, randomInt, nodeCrypto.randomInt),
      },
    },
  ];
}

/** Returns a part of a buffer as bytes. Like Node, it counts `offset` and `size` in the buffer's elements. */
function selectBytes(view: View, offset = 0, size?: number): Uint8Array {
  const bytes = ArrayBuffer.isView(view)
    ? new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
    : new Uint8Array(view);
  const elementBytes = 'BYTES_PER_ELEMENT' in view ? view.BYTES_PER_ELEMENT : 1;

  const start = offset * elementBytes;
  const end = size === undefined ? bytes.length : start + size * elementBytes;
  if (!(start >= 0 && start <= end && end <= bytes.length)) {
    throw new RangeError(`the offset and size must be within the buffer's ${bytes.length / elementBytes} elements`);
  }
  return bytes.subarray(start, end);
}

type Callback<T> = (error: null, value: T) => void;

/** Returns the value, or passes it to the callback if there is one. */
function returnOrCallBack<T>(value: T, then: Callback<T> | undefined): T | undefined {
  if (then === undefined) return value;
  process.nextTick(then, null, value);
  return undefined;
}

/** Formats 16 bytes as a UUID, whose version and variant fix six of the bits. */
function formatUuid(version: number, bytes: Buffer): string {
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | (version << 4);
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
