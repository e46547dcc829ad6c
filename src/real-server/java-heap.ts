/**
 * Reads a JVM's objects through its debugger. An object is its ID, and 0 is null. Methods throw a JdwpError if what
 * they ask for is missing.
 */

import {
  ARRAY_LENGTH,
  ARRAY_VALUES,
  byte,
  CLASSES_BY_SIGNATURE,
  FIELDS,
  id,
  INSTANCES,
  int,
  JdwpError,
  OBJECT_TYPE,
  OBJECT_VALUES,
  pack,
  signatureOf,
  STRING_VALUE,
  SUPERCLASS,
  SUSPEND_ALL,
  text,
  type Command,
  type Reader,
} from './jdwp-packet.ts';

type Ask = (command: Command, data?: Uint8Array) => Promise<Reader>;

/** An array's values follow a tag and a count. */
const ARRAY_HEADER_BYTES = 5;
/** The hash that marks a bin of a ConcurrentHashMap as a tree. */
const TREEBIN = -2n;

export class JavaHeap {
  readonly #ask: Ask;
  readonly #fieldsByType = new Map<bigint, ReadonlyMap<string, bigint>>();

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /** Suspends every thread for good, so that nothing changes or is collected while it's read. */
  async freeze(): Promise<void> {
    await this.#ask(SUSPEND_ALL);
  }

  async instanceOf(className: string): Promise<bigint> {
    const first = (list: Reader): bigint => {
      if (int(list) === 0) throw new JdwpError(`there is no ${className}`);
      byte(list);
      return id(list);
    };
    const type = first(await this.#ask(CLASSES_BY_SIGNATURE, pack(signatureOf(className))));
    return first(await this.#ask(INSTANCES, pack(type, 1)));
  }

  /** Follows a chain of fields, such as `stat.version`, to an object, an int, or a long. */
  async field(object: bigint, chain: string): Promise<bigint> {
    let value = object;
    for (const name of chain.split('.')) {
      const type = await this.#ask(OBJECT_TYPE, pack(value));
      byte(type);
      const field = (await this.#fieldsOf(id(type))).get(name);
      if (field === undefined) throw new JdwpError(`there is no field ${name}`);

      const values = await this.#ask(OBJECT_VALUES, pack(value, 1, field));
      int(values);
      value = byte(values) === 'I'.charCodeAt(0) ? BigInt(int(values)) : id(values);
    }
    return value;
  }

  /** Returns an array's elements as the debugger encodes them, which for a byte array is its content. */
  async arrayBytes(array: bigint): Promise<Buffer> {
    const length = int(await this.#ask(ARRAY_LENGTH, pack(array)));
    if (length === 0) return Buffer.alloc(0);
    const { bytes, at } = await this.#ask(ARRAY_VALUES, pack(array, 0, length));
    return bytes.subarray(at + ARRAY_HEADER_BYTES);
  }

  /** Reads a ConcurrentHashMap whose keys are strings. */
  async entries(map: bigint): Promise<Map<string, bigint>> {
    const entries = new Map<string, bigint>();
    const bins = { bytes: await this.arrayBytes(await this.field(map, 'table')), at: 0 };
    while (bins.at < bins.bytes.length) {
      byte(bins);
      let entry = id(bins);
      if (entry !== 0n && (await this.field(entry, 'hash')) === TREEBIN) entry = await this.field(entry, 'first');
      for (; entry !== 0n; entry = await this.field(entry, 'next')) {
        const key = text(await this.#ask(STRING_VALUE, pack(await this.field(entry, 'key'))));
        entries.set(key, await this.field(entry, 'val'));
      }
    }
    return entries;
  }

  async #fieldsOf(type: bigint): Promise<ReadonlyMap<string, bigint>> {
    const known = this.#fieldsByType.get(type);
    if (known !== undefined) return known;

    const parent = id(await this.#ask(SUPERCLASS, pack(type)));
    const fields = new Map(parent === 0n ? [] : await this.#fieldsOf(parent));
    const declared = await this.#ask(FIELDS, pack(type));
    for (let left = int(declared); left > 0; left--) {
      const field = id(declared);
      fields.set(text(declared), field);
      text(declared);
      int(declared);
    }

    this.#fieldsByType.set(type, fields);
    return fields;
  }
}
