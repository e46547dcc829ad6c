/** Commands and values of the Java Debug Wire Protocol. */

/** Command set and command of each request. */
export const CLASSES_BY_SIGNATURE = [1, 2] as const;
export const ALL_THREADS = [1, 4] as const;
export const RESUME_ALL = [1, 9] as const;
export const FIELDS = [2, 4] as const;
export const METHODS = [2, 5] as const;
export const BYTECODES = [6, 3] as const;
export const OBJECT_VALUES = [9, 2] as const;
export const SET_OBJECT_VALUES = [9, 3] as const;
export const THREAD_NAME = [11, 1] as const;
export const SUSPEND = [11, 2] as const;
export const RESUME = [11, 3] as const;
export const FRAMES = [11, 6] as const;
export const SET_EVENT = [15, 1] as const;
export const FRAME_VALUES = [16, 1] as const;
export const SUSPEND_ALL = [1, 8] as const;
export const INSTANCES = [2, 16] as const;
export const SUPERCLASS = [3, 1] as const;
export const OBJECT_TYPE = [9, 1] as const;
export const STRING_VALUE = [10, 1] as const;
export const ARRAY_LENGTH = [13, 1] as const;
export const ARRAY_VALUES = [13, 2] as const;

export interface Reader {
  readonly bytes: Buffer;
  at: number;
}

export function id(from: Reader): bigint {
  from.at += 8;
  return from.bytes.readBigUInt64BE(from.at - 8);
}
export function int(from: Reader): number {
  from.at += 4;
  return from.bytes.readInt32BE(from.at - 4);
}
export function byte(from: Reader): number {
  from.at += 1;
  return from.bytes.readUInt8(from.at - 1);
}
export function text(from: Reader): string {
  const length = int(from);
  from.at += length;
  return from.bytes.toString('utf8', from.at - length, from.at);
}

/**
 * Encodes values for a request: numbers as 32-bit integers, bigints as 64-bit ids, strings with their length, arrays as
 * single bytes.
 */
export function pack(...values: readonly (number | bigint | string | readonly number[])[]): Buffer {
  return Buffer.concat(
    values.map((value) => {
      if (typeof value === 'string') return Buffer.concat([pack(Buffer.byteLength(value)), Buffer.from(value)]);
      if (typeof value === 'object') return Buffer.from(value);

      const bytes = Buffer.alloc(typeof value === 'bigint' ? 8 : 4);
      if (typeof value === 'bigint') bytes.writeBigUInt64BE(value);
      else bytes.writeInt32BE(value);
      return bytes;
    }),
  );
}

export function signatureOf(className: string): string {
  return `L${className.replaceAll('.', '/')};`;
}

export type Command = readonly [set: number, command: number];

/** Error reply of the JVM. */
export class JdwpError extends Error {}
