/**
 * A shape describes, as plain data, the value that a script verb accepts. The file schema, the published JSON Schema,
 * name checking, and the editor's completion are all derived from shapes. So is the type of the value that a verb's
 * `actions` function receives.
 */

import type { ZooConfig } from '../ensemble/spec.ts';

/**
 * What a name in a script refers to. `node` is a server or client. `end` (a network endpoint) may also be the node that
 * represents all real clients. `any-client` may also be a single real client, and `clients` a group. `command` is a
 * workload's zkCli command.
 */
export type RefKind =
  | 'server'
  | 'new-server'
  | 'node'
  | 'end'
  | 'client'
  | 'clients'
  | 'command'
  | 'workload'
  | 'any-client'
  | 'thread'
  | 'packet'
  | 'operation'
  | 'path-pattern'
  | 'result'
  | 'zxid'
  | 'condition'
  | 'preset';

/** The type that each shape parses to. */
interface ParsedTypes {
  text: string;
  /** A single string, which may contain commas, or a list of strings. */
  texts: readonly string[];
  /** References to servers or clients, separated by commas or as a list. */
  refs: readonly string[];
  /** Two references, written as `s1 - s2` or as a list. */
  pair: readonly string[];
  /** Virtual microseconds. */
  duration: number;
  /** Latencies in microseconds. Each packet gets one of them at random. */
  latency: readonly number[];
  /** A fraction, in parts per million. */
  share: number;
  /** Speed in percent. */
  speed: number;
  /** Requests per second. */
  rate: number;
  /** Bytes of a request's data. */
  size: number;
  /** Bytes per microsecond. */
  bandwidth: number;
  flag: boolean;
  whole: number;
  /** One number for each name. */
  counts: Readonly<Record<string, number>>;
  /** What the setting changes. */
  setting: { readonly zoo: Partial<ZooConfig> };
  /** The word `all`, or nothing after the colon. */
  nothing: string;
}

interface TextShape {
  readonly is: 'text' | 'texts' | 'refs' | 'pair';
  readonly names?: RefKind;
}

interface PlainShape {
  readonly is: 'duration' | 'latency' | 'share' | 'speed' | 'rate' | 'size' | 'bandwidth' | 'flag' | 'nothing';
}

interface NumberShape {
  readonly is: 'whole' | 'counts';
  readonly min: number;
  readonly max: number;
  /** Set if a size such as 8MB is accepted too, and counted in units of this many bytes. */
  readonly unitBytes?: number;
}

/** A setting of zoo.cfg. It takes what ZooKeeper's table of settings does. */
interface SettingShape {
  readonly is: 'setting';
  readonly name: string;
}

interface ChoiceShape {
  readonly is: 'choice';
  readonly of: readonly string[];
}

/** Accepts any of several shapes. None of them may contain references. */
interface UnionShape {
  readonly is: 'either';
  readonly of: readonly (PlainShape | NumberShape | ChoiceShape)[];
}

/** List with exactly `length` entries; without `length`, at least one. */
interface ListShape {
  readonly is: 'list';
  readonly of: ValueShape;
  readonly length?: number;
}

/** A map with these fields. If `short` is set, a single string is shorthand for a map with only that field. */
export interface MapShape {
  readonly is: 'map';
  readonly fields: Readonly<Record<string, ShapeField>>;
  readonly short?: string;
}

export type ValueShape =
  | TextShape
  | PlainShape
  | NumberShape
  | SettingShape
  | ChoiceShape
  | UnionShape
  | ListShape
  | MapShape;

export interface OptionalField {
  readonly optional: ValueShape;
  /** Description of the field for the editor and the schema. */
  readonly about?: string;
}

export type ShapeField = ValueShape | OptionalField;

/** Returns the shape of a field, whether or not the field is optional. */
export function shapeOfField(field: ShapeField): ValueShape {
  return 'optional' in field ? field.optional : field;
}

/** The type that a shape parses to. */
export type ParsedValue<F> = F extends { readonly is: keyof ParsedTypes }
  ? ParsedTypes[F['is']]
  : F extends ChoiceShape
    ? F['of'][number]
    : F extends UnionShape
      ? ParsedValue<F['of'][number]>
      : F extends ListShape
        ? readonly ParsedValue<F['of']>[]
        : F extends MapShape
          ? FieldsOf<F['fields']>
          : never;

type FieldsOf<T> = {
  readonly [K in keyof T as T[K] extends OptionalField ? never : K]: ParsedValue<T[K]>;
} & {
  readonly [K in keyof T as T[K] extends OptionalField ? K : never]?: T[K] extends OptionalField
    ? ParsedValue<T[K]['optional']> | undefined
    : never;
};

export const TEXT_SHAPE = { is: 'text' } as const;
export const TEXT_LIST_SHAPE = { is: 'texts' } as const;
export const SERVER_SHAPE = { is: 'text', names: 'server' } as const;
export const SERVER_LIST_SHAPE = { is: 'refs', names: 'server' } as const;
/** A server or a client. */
export const NODE_SHAPE = { is: 'text', names: 'node' } as const;
export const NODE_LIST_SHAPE = { is: 'refs', names: 'node' } as const;
export const CLIENT_SHAPE = { is: 'text', names: 'client' } as const;
/** A single client, simulated or real (client-ref.ts). */
export const ANY_CLIENT_SHAPE = { is: 'text', names: 'any-client' } as const;
/** A server, a client, or the node that represents all real clients. */
export const ENDPOINT_SHAPE = { is: 'text', names: 'end' } as const;
export const ENDPOINT_LIST_SHAPE = { is: 'refs', names: 'end' } as const;
export const PRESET_SHAPE = { is: 'text', names: 'preset' } as const;
export const THREAD_SHAPE = { is: 'text', names: 'thread' } as const;
export const DURATION_SHAPE = { is: 'duration' } as const;
export const BOOLEAN_SHAPE = { is: 'flag' } as const;
export const NO_VALUE_SHAPE = { is: 'nothing' } as const;
export const PORT_SHAPE = { is: 'choice', of: ['election', 'quorum', 'client'] } as const;

export function integerShape(min: number, max: number) {
  return { is: 'whole', min, max } as const;
}

export function choiceShape<const T extends readonly string[]>(...of: T) {
  return { is: 'choice', of } as const;
}

export function optionalField<const F extends ValueShape>(
  form: F,
  about?: string,
): OptionalField & { readonly optional: F } {
  return about === undefined ? { optional: form } : { optional: form, about };
}
