// What ZooKeeper promises about sessions, from its Programmer's Guide and its source, and ways to break each promise.
// The reference prints this list.

import type { Edit } from '../../scripts/planted-bugs/planted-bug.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';

export interface Break {
  readonly id: string;
  readonly property: PropertyId;
  readonly kind: string;
  readonly scenario: string;
  readonly edits: Edit[];
}

type SessionPromise = readonly [side: 'Server' | 'Client', promise: string, ...breaks: Break[]];

const editsOf =
  (file: string) =>
  (old: string, replacement: string): Edit => ({ file: `src/zookeeper/${file}.ts`, old, new: replacement });
const tracker = editsOf('server/session-tracker');
const connect = editsOf('server/connect-request');
const submit = editsOf('server/processors/submit-request');
const final = editsOf('server/processors/final-request-processor');
const handler = editsOf('zab/learner-handler');
const cnxn = editsOf('client/client-cnxn');
const reader = editsOf('client/read-thread');

function broken(id: string, property: PropertyId, kind: string, scenario: string, ...edits: Edit[]): Break {
  return { id, property, kind, scenario, edits };
}

/** s3 leads, and Alice starts on the first of her servers. */
export function script(servers: string, lines: string, ensemble = '', timeout = '20s'): string {
  return `name: session
ensemble: { ${ensemble} }
clients: [{ name: alice, servers: '${servers}', shuffle: false, timeout: ${timeout}, connectDelay: 10ms }]
script: [until: all serving, ${moveTo(servers.slice(0, 2))}, alice: create ${ensemble === '' ? '-e ' : ''}/lock, ${lines}]`;
}

function moveTo(server: string): string {
  return `move: { client: alice, to: ${server} }, until: alice is connected to ${server}`;
}

const LOCAL = 'localSessionsEnabled: true';
const lateReconnect = (to: string) => `pause: alice, wait: 17s, resume: alice, ${moveTo(to)}, wait: 10s`;
const LAST_REQUEST = 'wait: 5s, alice: get /lock, pause: alice, wait: 30s';
const EXPIRY = 'expire: alice, wait: 25s';
const SILENCE = 'cut-off: alice, wait: 25s';

const UNTOUCHED_RECONNECT = connect('touchSession(ctx, connection.role, session, timeoutMs)', 'true');
const UNTOUCHED_REQUEST = submit(' || !touchSession(ctx, incarnation, request.session, timeoutMs)', '');
const LONG_TIMEOUT = tracker('ctx.now + timeoutMs * 1000', 'ctx.now + timeoutMs * 1200');

export const SESSION_PROMISES: readonly SessionPromise[] = [
  [
    'Server',
    "A session's ID is unique",
    broken(
      'same-id',
      'I-SESS',
      'reused',
      script('s3', 'kill: alice, start: alice, wait: 2s'),
      connect('makeSessionId(sid, ctx.now, counter)', 'makeSessionId(sid, 1000, 0)'),
    ),
  ],
  [
    'Server',
    "The timeout is the requested one, within the server's limits",
    broken(
      'no-limits',
      'I-REF',
      'timeout',
      script('s3', 'wait: 1s', '', '90s'),
      connect('clampTimeout(ctx, packet.timeoutMs)', 'packet.timeoutMs'),
    ),
  ],
  [
    'Server',
    'Any server resumes an open session, unless it is local',
    broken(
      'refused',
      'I-CAUSE',
      'expired',
      script('s3', 'move: { client: alice, to: s1 }, wait: 2s'),
      handler('{ ...packet, valid }', '{ ...packet, valid: false }'),
    ),
  ],
  [
    'Server',
    "A reconnect, request, ping, or learner's report restarts the timeout, unless the expiry has begun",
    broken(
      'reconnect-to-learner',
      'I-LEASE',
      'early-expiry',
      script('s3', lateReconnect('s1')),
      handler(
        'ctx.app.revalidate(ctx, packet.session, packet.timeoutMs,',
        'setOwner(ctx, leader.incarnation, packet.session,',
      ),
      handler(
        'function onLearnerPacket(',
        "import { setOwner } from '../server/session-tracker.ts';\nfunction onLearnerPacket(",
      ),
    ),
    broken('reconnect-to-leader', 'I-LEASE', 'early-expiry', script('s1', lateReconnect('s3')), UNTOUCHED_RECONNECT),
    broken('local-reconnect', 'I-LEASE', 'early-expiry', script('s1', lateReconnect('s1'), LOCAL), UNTOUCHED_RECONNECT),
    broken('request', 'I-LEASE', 'early-expiry', script('s3', LAST_REQUEST), UNTOUCHED_REQUEST),
    broken('local-request', 'I-LEASE', 'early-expiry', script('s1', LAST_REQUEST, LOCAL), UNTOUCHED_REQUEST),
    broken(
      'report',
      'I-LEASE',
      'early-expiry',
      script('s1', LAST_REQUEST),
      handler('ctx.app.touchSessions(ctx, packet.touches)', 'undefined'),
    ),
  ],
  [
    'Server',
    'A learner reports its active sessions to the leader',
    broken(
      'unreported',
      'I-EXP',
      'expired-alive',
      script('s1', 'wait: 50s'),
      tracker('if (ctx.decide.server.learnersTellTouches)', 'if (false)'),
    ),
  ],
  [
    'Server',
    'A new leader restarts every timeout',
    broken(
      'inherited',
      'I-REF',
      'expired-early',
      script('s1', 'pause: alice, kill: s3, wait: 15s'),
      tracker(
        'ctx.refs.sessions)) {\n    addSession(ctx, tracker, session, timeoutMs)',
        'ctx.refs.sessions)) {\n    addSession(ctx, tracker, session, timeoutMs / 2)',
      ),
    ),
  ],
  [
    'Server',
    'A silent session expires within a tick of its timeout',
    broken('long-timeout', 'I-LEASE', 'late-expiry', script('s1', LAST_REQUEST), LONG_TIMEOUT),
    broken('long-local-timeout', 'I-LEASE', 'late-expiry', script('s1', LAST_REQUEST, LOCAL), LONG_TIMEOUT),
  ],
  [
    'Server',
    'Only a close or an expiry ends a session',
    broken(
      'unasked',
      'I-REF',
      'unasked-close',
      script('s3', 'wait: 3s'),
      tracker(
        '  // After a pause, several',
        'for (const [session] of tracker.sessions) submitClose(ctx, tracker, closeRequest(session));\n//',
      ),
    ),
  ],
  [
    'Server',
    'The old connection of a session that has moved can no longer write',
    broken(
      'any-owner',
      'I-SESS',
      'stale-owner',
      script(
        's1',
        `hold: { type: REQUEST, from: s1, to: s3 }, { alice: set /lock 1, async: true }, wait: 100ms, cut: alice <> s1, ${moveTo('s2')}, wait: 100ms, release: { type: REQUEST, from: s1, to: s3 }, wait: 1s`,
      ),
      tracker('if (isOwner || ', 'if (true || '),
    ),
  ],
  [
    'Server',
    "A session's end deletes its ephemeral znodes",
    broken(
      'ephemerals-kept',
      'I-EPH',
      'survives',
      script('s1', EXPIRY),
      editsOf('server/processors/prep-request')('prep.ctx.decide.server.ephemeralsDeletedOnClose', 'false'),
      editsOf('server/tree/process-txn')('ctx.decide.server.ephemeralsDeletedOnClose', 'false'),
    ),
  ],
  [
    'Server',
    "A session's end closes its connection",
    broken(
      'connection-kept',
      'I-LEASE',
      'served-after-end',
      script('s1', EXPIRY),
      final("if (txn?.body.type === 'closeSession') closeHolder(ctx, txn.session);", ''),
    ),
  ],
  [
    'Server',
    "An ended session can't be resumed",
    broken(
      'revived',
      'I-SESS',
      'revived',
      script('s1', EXPIRY),
      handler('{ ...packet, valid }', '{ ...packet, valid: true }'),
    ),
  ],
  [
    'Client',
    'It pings within a third of the timeout',
    broken(
      'rare-pings',
      'I-LEASE',
      'late-ping',
      script('s1', 'wait: 15s'),
      cnxn('readTimeoutMs(client) / 2', 'client.timeoutMs / 2'),
    ),
  ],
  [
    'Client',
    'It disconnects after two thirds of the timeout in silence',
    broken(
      'patient',
      'I-LEASE',
      'late-disconnect',
      script('s1', SILENCE),
      cnxn('client.lastHeardAt + readTimeoutMs(client) * 1000', 'client.lastHeardAt + client.timeoutMs * 900'),
    ),
    broken(
      'impatient',
      'I-LEASE',
      'early-disconnect',
      script('s1', SILENCE),
      cnxn('client.lastHeardAt + readTimeoutMs(client) * 1000', 'client.lastHeardAt + client.timeoutMs * 500'),
    ),
  ],
  [
    'Client',
    'It waits to connect for at most the timeout divided by the number of its servers',
    broken(
      'long-attempt',
      'I-LEASE',
      'long-attempt',
      script('s1, s2', 'pause: s2, move: { client: alice, to: s2 }, wait: 25s'),
      cnxn(' / client.hosts.servers.length', ''),
    ),
  ],
  [
    'Client',
    'It keeps trying for at least the timeout',
    broken(
      'gives-up',
      'I-CAUSE',
      'gave-up',
      script('s1', 'kill: s1, wait: 19s'),
      cnxn('(client.timeoutMs * 4) / 3', 'client.timeoutMs / 2'),
    ),
  ],
  [
    'Client',
    'It reconnects with the same session, unless a read-only server created it',
    broken(
      'new-session',
      'I-LEASE',
      'session-replaced',
      script('s1', moveTo('s2')),
      reader('client.hasSeenReadWrite ? client.session : NO_SESSION', 'NO_SESSION'),
    ),
  ],
  [
    'Client',
    'It reports an expiry when a server says so, and then stays closed',
    broken(
      'expiry-ignored',
      'I-LEASE',
      'expiry-ignored',
      script('s1', EXPIRY),
      reader("expireSession(ctx, 'server');", "return leave(ctx, 'eof');"),
    ),
    broken(
      'reopened',
      'I-LEASE',
      'closed-handle',
      script('s1', EXPIRY),
      cnxn("state === 'CLOSED' || state === 'AUTH_FAILED'", "state === 'AUTH_FAILED'"),
    ),
  ],
];
