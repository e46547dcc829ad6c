/** Verbs that act on single packets, in flight or still to be sent. */

import { formatDuration } from '../../base/duration.ts';
import { parseZxid, zxidText } from '../../base/zxid.ts';
import type { MessageMatch } from '../../kernel/network-state.ts';
import { resolveClientOrApp, stableClientRef } from '../client-ref.ts';
import { EVERY_PACKET } from '../fault-settings.ts';
import { withNamedPaths } from '../named-paths.ts';
import {
  ANY_CLIENT_SHAPE,
  DURATION_SHAPE,
  ENDPOINT_SHAPE,
  BOOLEAN_SHAPE,
  optionalField,
  PORT_SHAPE,
  integerShape,
  type ParsedValue,
} from '../value-shape.ts';
import {
  defineMultiActionVerb,
  type ActionOfType,
  type LineFormatters,
  type NodeNameLookup,
  type VerbContext,
  type RawScriptLine,
} from '../verb.ts';

export const REQUEST_FIELDS = {
  client: optionalField(
    ANY_CLIENT_SHAPE,
    "Matches only this client's requests, replies, and watch events, but not its pings.",
  ),
  op: optionalField(
    { is: 'text', names: 'operation' },
    'Matches only this operation, such as create or getData. A multi matches if one of its parts does.',
  ),
  path: optionalField(
    { is: 'text', names: 'path-pattern' },
    "Matches only a client's requests, replies, and watch events with this path. * stands for any characters.",
  ),
} as const;

export const RESULT_FIELD = {
  result: optionalField(
    { is: 'text', names: 'result' },
    'Matches only replies with this result: ok, or an error code such as NONODE.',
  ),
} as const;

export const PACKET_COUNT_FIELDS = {
  skip: optionalField(integerShape(0, 1_000_000), 'How many matching packets to let through first.'),
  times: optionalField(
    integerShape(1, 1_000_000),
    'How many matching packets to affect, counted separately for each sender, receiver, and client that you list. Defaults to 1, or with `for`, to all.',
  ),
  optional: optionalField(
    BOOLEAN_SHAPE,
    "Lets the run pass if no packet matches, and leaves out the warning if a new session's does.",
  ),
} as const;

const SELECTOR = {
  is: 'map',
  fields: {
    type: optionalField(
      { is: 'text', names: 'packet' },
      'The packet type, such as PROPOSAL or NOTIFICATION. Defaults to any type. A fault on future packets of type OP or REPLY skips pings, unless `op` names them.',
    ),
    from: optionalField(ENDPOINT_SHAPE, 'The sender. Defaults to any.'),
    to: optionalField(ENDPOINT_SHAPE, 'The receiver. Defaults to any one, so write followers to affect each of them.'),
    port: optionalField(PORT_SHAPE, 'Matches only packets on connections to this port.'),
    zxid: optionalField({ is: 'text', names: 'zxid' }, 'Matches only packets about this transaction.'),
    write: optionalField(
      { is: 'text', names: 'path-pattern' },
      'Matches only packets about a write to this path, including a multi. * stands for any characters.',
    ),
    ...REQUEST_FIELDS,
    ...RESULT_FIELD,
    ...PACKET_COUNT_FIELDS,
    inFlight: optionalField(BOOLEAN_SHAPE, 'Affects packets that are already in flight instead of future ones.'),
    resend: optionalField(BOOLEAN_SHAPE, 'Lets TCP retransmit the packets (only for drop, with inFlight).'),
    by: optionalField(DURATION_SHAPE, 'How long to delay the packets (required for delay, and not allowed elsewhere).'),
  },
} as const;

type Selector = ParsedValue<typeof SELECTOR>;
type PacketVerb = 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate' | 'delay';
type PacketAction = 'message-rule' | 'packets';

export const PACKET_LINES: LineFormatters<PacketAction> = {
  'message-rule': (rule, nameOf) => {
    const { action: verb, delayUs } = rule;
    if (verb === 'reset') {
      const { type, ...selector } = actionToSelector(rule, nameOf);
      return { [type === 'OP' ? 'lose-request' : 'lose-reply']: selector };
    }
    return {
      [verb]: { ...actionToSelector(rule, nameOf), ...(verb === 'delay' ? { by: formatDuration(delayUs) } : {}) },
    };
  },
  packets: (packets, nameOf) => {
    const { action: how } = packets;
    const selector = actionToSelector(packets, nameOf);
    if (how === 'release' || how === 'deliver') return { [how]: selector };
    if (how === 'lose') return { drop: { ...selector, inFlight: true, resend: true } };
    if (typeof how === 'string') return { [how]: { ...selector, inFlight: true } };
    return { delay: { ...selector, inFlight: true, by: formatDuration(how.delayUs) } };
  },
};

export const dropVerb = packetVerb(
  'drop',
  "Drops packets for good, which can't happen on a real TCP connection, so even a correct server may violate an invariant. For realistic loss, use `resend`, `link`, or `network`.",
);
export const holdVerb = packetVerb(
  'hold',
  'Holds packets, and everything behind them on the connection, until they are released.',
);
export const releaseVerb = packetVerb('release', 'Releases held packets.');
export const deliverVerb = packetVerb(
  'deliver',
  'Delivers in-flight packets immediately, along with everything ahead of them on the connection.',
);
export const duplicateVerb = packetVerb(
  'duplicate',
  "Delivers packets twice, which can't happen on a real TCP connection.",
);
export const delayVerb = packetVerb(
  'delay',
  'Delays packets. For packets already in flight, the delay counts from now.',
);

function packetVerb(verb: PacketVerb, description: string) {
  return defineMultiActionVerb({
    description,
    valueShape: SELECTOR,
    isListedAsFault: verb !== 'release',
    modifiers: verb === 'release' || verb === 'deliver' ? [] : ['for'],
    validate: ({ by, resend, inFlight }, modifiers) => {
      if (resend === true && (verb !== 'drop' || inFlight !== true)) {
        return '"resend" only works with "drop", on a packet in flight. For example: drop: { type: ACK, inFlight: true, resend: true }';
      }
      if (inFlight === true && modifiers.for !== undefined) {
        return '"for" applies to the packets that are sent in that time, so it can\'t go with "inFlight"';
      }
      if ((verb === 'delay') === (by !== undefined)) return null;
      return verb === 'delay'
        ? '"delay" needs a duration in "by". For example: delay: { type: ACK, by: 100ms }'
        : `"by" only works with "delay", not with "${verb}". Remove it`;
    },
    actions: (selector, scene) => packetActions(verb, selector, scene),
    lines: PACKET_LINES,
  });
}

/** Returns one action for each pair of servers that the selector matches. */
function packetActions(verb: PacketVerb, selector: Selector, scene: VerbContext): ActionOfType<PacketAction>[] {
  const {
    type,
    port,
    zxid,
    skip = 0,
    times = scene.lastsUs === undefined ? 1 : EVERY_PACKET,
    inFlight = false,
    resend = false,
    by = 0,
  } = selector;
  const parsed = zxid === undefined ? null : parseZxid(zxid);

  // A pattern for requests skips pings unless it names them, even if it's empty.
  const isRule = !inFlight && verb !== 'release' && verb !== 'deliver';
  const skipsPings = isRule && (type === 'OP' || type === 'REPLY') && scene.ensemble.spec.faultsCountPings !== true;
  const ways = requestMatches(selector, scene).flatMap((request) =>
    matchingDirections(selector, scene).map((way) => ({ ...way, ...(skipsPings && { content: {} }), ...request })),
  );
  return ways.map((way) => {
    const match: MessageMatch = {
      ...way,
      ...(port === undefined ? {} : { port }),
      ...(type === undefined ? {} : { packet: type }),
      ...(parsed === null ? {} : { zxid: parsed }),
    };
    if (verb === 'release' || verb === 'deliver') return { type: 'packets', match, action: verb, skip, times };
    if (resend) return { type: 'packets', match, action: 'lose', skip, times };
    if (inFlight) return { type: 'packets', match, action: verb === 'delay' ? { delayUs: by } : verb, skip, times };
    return { type: 'message-rule', match, action: verb, delayUs: by, skip, times };
  });
}

/** Returns the part of a match that picks a request or a write, or nothing if there's no such client. */
export function requestMatches(
  { client, op, path, result, write }: Selector,
  { ensemble, clients }: VerbContext,
): Pick<MessageMatch, 'content'>[] {
  const nameOf: NodeNameLookup = (node) => ensemble.world.nodes[node]?.name ?? '';
  const resolve = (pattern: string | undefined): string | undefined =>
    pattern && withNamedPaths(ensemble.world, pattern);
  const names =
    client === undefined
      ? [undefined]
      : clients(client)
          .flatMap((ref) => resolveClientOrApp(ensemble, ref))
          .flatMap((each) => stableClientRef(each, nameOf) ?? []);
  return names.map((name) => {
    const given = Object.entries({ client: name, op, path: resolve(path), result, write: resolve(write) }).filter(
      ([, value]) => value !== undefined,
    );
    return given.length === 0 ? {} : { content: Object.fromEntries(given) };
  });
}

function matchingDirections(
  { from, to }: Selector,
  { endpoints, pairs }: VerbContext,
): Pick<MessageMatch, 'from' | 'to'>[] {
  if (from !== undefined && to !== undefined) return pairs(from, to).map(([a, b]) => ({ from: a, to: b }));
  if (from !== undefined) return endpoints(from).map((a) => ({ from: a }));
  return to === undefined ? [{}] : endpoints(to).map((b) => ({ to: b }));
}

function actionToSelector(action: ActionOfType<PacketAction>, nameOf: NodeNameLookup): RawScriptLine {
  const { match, skip, times } = action;
  const { from, to, port, packet, zxid, content } = match;
  return {
    ...(packet === undefined ? {} : { type: packet }),
    ...(from === undefined ? {} : { from: nameOf(from) }),
    ...(to === undefined ? {} : { to: nameOf(to) }),
    ...(port === undefined ? {} : { port }),
    ...(zxid === undefined ? {} : { zxid: zxidText(zxid) }),
    ...content,
    ...(skip > 0 ? { skip } : {}),
    ...(times > 1 || 'lastsUs' in action ? { times } : {}),
  };
}
