/**
 * Schemas for the fields of actions. They validate recorded sessions, and TypeScript derives the type of each action
 * from them.
 */

import * as z from 'zod/mini';

export const COUNT_SCHEMA = z.int().check(z.minimum(0));

/** Index of a node in the run. */
export const NODE_INDEX_SCHEMA = z.int().check(z.minimum(0));

const SESSION = z.string().check(z.regex(/^[0-9a-f]{16}$/));

/**
 * Identifies a client: a simulated one by its node, a real one by its session, or by its connection if it has no
 * session. `app` covers every connection of an application, including future ones.
 */
export const CLIENT_NAME_SCHEMA = z.union([
  z.strictObject({ node: NODE_INDEX_SCHEMA }),
  z.strictObject({ session: SESSION }),
  z.strictObject({ app: z.string().check(z.minLength(1)) }),
  z.strictObject({ connection: z.int().check(z.minimum(1)) }),
]);

export type ClientName = Frozen<z.output<typeof CLIENT_NAME_SCHEMA>>;

export type FieldSchemas = Readonly<Record<string, z.ZodMiniType>>;

type Frozen<T> = { readonly [K in keyof T]: Frozen<T[K]> };

/** Type of an action's fields, without `type`. */
export type FieldValues<F extends FieldSchemas> = keyof F extends never ? object : Frozen<z.output<z.ZodMiniObject<F>>>;

export type ActionWithFields<T extends string, F extends FieldSchemas> = { readonly type: T } & FieldValues<F>;
