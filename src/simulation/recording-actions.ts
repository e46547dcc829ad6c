/**
 * Validates the actions in a recorded session before the replay begins, because an invalid one would break the world
 * midway. The codec checks clients' packets: each must survive encoding and decoding.
 */

import { z } from 'zod';
import { PROCESS_CHANGES } from '../actions/act-on-application.ts';
import type { Action, OtherAction } from '../actions/action.ts';
import { VERB_DEFINED_ACTION_TYPES, ACTION_RECORDS } from '../actions/catalog.ts';
import { assert } from '../base/assert.ts';
import { ANY_SERVER } from '../zookeeper/client/items.ts';
import { COMMAND_VARIANTS } from '../zookeeper/client/zkcli.ts';
import { SASL_FAILURES, type ClientPacket } from '../zookeeper/server/protocol.ts';
import { decodeRequest, encodeClientPacket } from '../zookeeper/wire/client-packet.ts';
import { realServerInputSchema } from './recording-real-input.ts';

const node = z.int().min(0);
const count = z.int().min(0);
const connection = z.int().min(1);
const match = z.strictObject({
  from: node.optional(),
  to: node.optional(),
  port: z.string().optional(),
  packet: z.string().optional(),
  zxid: z.int().optional(),
  content: z.partialRecord(z.enum(['client', 'op', 'path', 'result', 'write']), z.string()).optional(),
});
const ruleAction = z.enum(['drop', 'hold', 'duplicate', 'delay', 'reset']);
const packetAction = z.union([
  z.enum(['lose', 'drop', 'hold', 'release', 'deliver', 'duplicate']),
  z.strictObject({ delayUs: count }),
]);

const connect = z.strictObject({
  type: z.literal('CONNECT'),
  session: z.string().regex(/^[0-9a-f]{16}$/),
  password: z.string().regex(/^([0-9a-f]{2})*$/),
  timeoutMs: z.int(),
  lastZxidSeen: z.int(),
  readOnly: z.boolean().nullable(),
});
const operation = z.looseObject({ op: z.string() }).refine(isOperation, 'must be a client operation');
/**
 * Operation of a simulated client. It includes commands that send several requests and have no wire format of their
 * own.
 */
const submission = z.union([
  operation,
  z.looseObject({
    op: z.enum([
      'deleteall',
      'ls-recursive',
      'setAcl-recursive',
      'setquota',
      'listquota',
      'delquota',
      'lock',
      'unlock',
      'elect',
      'resign',
      'take',
      'leave',
    ]),
    path: z.string(),
  }),
  z.looseObject({ op: z.literal('guarded-set'), path: z.string(), target: z.string(), data: z.string() }),
  z.looseObject({ op: z.literal('offer'), path: z.string(), data: z.string().nullable() }),
  z.looseObject({ op: z.literal('enter'), path: z.string(), size: z.int().min(1) }),
]);
/** What the gateway records in place of a client's credentials. */
const authentication = z.union([
  z.strictObject({ op: z.literal('auth'), scheme: z.literal('digest'), auth: z.null(), digestId: z.string() }),
  z.strictObject({
    op: z.literal('sasl'),
    token: z.literal(''),
    outcome: z.discriminatedUnion('step', [
      z.strictObject({ step: z.literal('challenged') }),
      z.strictObject({ step: z.literal('accepted'), user: z.string() }),
      z.strictObject({ step: z.literal('rejected'), user: z.string().nullable(), why: z.enum(SASL_FAILURES) }),
    ]),
  }),
]);
const clientPacket = z.discriminatedUnion('type', [
  connect,
  z.strictObject({ type: z.literal('OP'), xid: z.int(), operation }),
  z.strictObject({ type: z.literal('FOUR-LETTER-WORD'), word: z.string().max(32) }),
  z.strictObject({
    type: z.literal('TLS'),
    isSecurePort: z.boolean(),
    subject: z.string().nullable(),
    failure: z.string().nullable(),
  }),
  z.strictObject({ type: z.literal('BAD-FRAME'), why: z.string() }),
]);

type RecordableAction = Exclude<OtherAction, { readonly type: 'packet' }>;
/** Schema of every field, by action type. Actions that a verb defines have their schema in that definition. */
type Fields = { readonly [A in RecordableAction as A['type']]: Readonly<Record<Exclude<keyof A, 'type'>, z.ZodType>> };

/** Fields of the actions that a gateway records: those from clients, the control port, and a script. */
const FIELDS: Fields = {
  'tcp-open': { node, connection, server: node, address: z.string(), app: z.string().min(1).optional() },
  'tcp-packet': { node, connection, packet: clientPacket },
  'tcp-hold': { node, connection },
  'tcp-take': { node, connection },
  'tcp-close': { node, connection, how: z.enum(['eof', 'reset']) },
  real: { node, input: realServerInputSchema },
  'reset-stats': { node, of: z.enum(['server', 'connections']) },
  'message-rule': { match, action: ruleAction, delayUs: count, skip: count, times: count },
  'app-process': { endpoint: node, change: z.enum(PROCESS_CHANGES), keepsRunning: z.literal(true).optional() },
  'move-session': { session: connect.shape.session, server: node },
  'remove-rule': { rule: count, fault: z.strictObject({ action: ruleAction, match }).optional() },
  packets: { match, action: packetAction, skip: count.default(0), times: count, heldBy: count.optional() },
  invoke: {
    node,
    call: count,
    operation: submission,
    showsStat: z.literal(true).optional(),
    variant: z.enum(COMMAND_VARIANTS).optional(),
    connectsTo: node.or(z.literal(ANY_SERVER)).optional(),
    as: z
      .string()
      .regex(/^[\w-]+$/)
      .optional(),
  },
};

const lastsUs = count.optional();
const [first, ...others] = [
  ...Object.entries(FIELDS).map(([type, fields]) => z.strictObject({ type: z.literal(type), ...fields, lastsUs })),
  ...VERB_DEFINED_ACTION_TYPES.map((type) =>
    z.strictObject({ type: z.literal(type), ...ACTION_RECORDS[type].fields, lastsUs }),
  ),
];
assert(first !== undefined, 'there are actions');
const sessionAction = z.discriminatedUnion('type', [first, ...others]);

/** Parses an action from a session file. Throws ZodError. */
export function parseRecordedAction(value: unknown): Action {
  return sessionAction.parse(value) as Action;
}

/** Returns all nodes that an action refers to, so that the caller can check that they exist. */
export function nodesInAction(action: Action): number[] {
  const fields: Readonly<Record<string, unknown>> = { ...action };
  const single = ['node', 'endpoint', 'server', 'from', 'to', 'a', 'b'].map((name) => fields[name]);
  const client = 'client' in action && 'node' in action.client ? [action.client.node] : [];
  const grouped = action.type === 'partition' ? action.groups.flat() : [];
  const target = action.type === 'invoke' && action.connectsTo !== ANY_SERVER ? action.connectsTo : undefined;
  return [...[...single, target].filter((each) => typeof each === 'number'), ...grouped, ...client];
}

function isOperation(value: { readonly op: string }): boolean {
  if (value.op === 'unknown' || value.op === 'undecodable') return 'code' in value && Number.isInteger(value.code);
  if ('digestId' in value || 'outcome' in value) return authentication.safeParse(value).success;
  try {
    const sent = encodeClientPacket({ type: 'OP', xid: 1, operation: value } as ClientPacket);
    const read = decodeRequest(sent.subarray(4));
    return read.type === 'OP' && hasShapeOf(value, read.operation);
  } catch {
    return false; // an operation that the codec rejects is invalid
  }
}

function hasShapeOf(value: unknown, other: unknown): boolean {
  if (typeof value !== 'object' || value === null) {
    return other === null || value === null || typeof value === typeof other;
  }

  if (typeof other !== 'object' || other === null) return false;
  const left = Object.entries(value);
  const right = new Map(Object.entries(other));
  return left.length === right.size && left.every(([key, each]) => right.has(key) && hasShapeOf(each, right.get(key)));
}
