/** How cards and captions word each verb. The record is complete, so the compiler asks for the words of a new one. */
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import { assert } from '../../src/base/assert.ts';

export type Subject = readonly [text: string, isPlural: boolean];

export interface Wording {
  readonly command: string;
  readonly active: string;
  /** If it differs from the active form. */
  readonly passive?: string;
  /** The part of the target that's affected. */
  readonly part?: string;
  /** For a verb without targets. */
  readonly subject?: Subject;
  /**
   * How the fault works, for Why?. It's a rule of ZooKeeper or TCP, so it holds whatever the run did next. Null for a
   * repair.
   */
  readonly mechanism: string | ((fault: FaultAction) => string) | null;
}

const CLOSED = 'Its connections close, so peers that can reach it notice at once.';
const SILENT = 'No connection is closed, so peers hear only silence and have to wait for a timeout.';
const SESSION = 'A session outlives its connection, and expires only after its timeout passes without a heartbeat.';
const MESSAGE = 'A connection delivers in order, so a late message holds up those behind it.';
const EARLY = 'A connection delivers in order, so this changes only the timing.';
const RESET = 'The connection is reset, and its messages in flight are lost.';
const TORN = 'Only a record that wasn’t fsynced yet can be left half-written.';

/** For the stalls of both of a client's threads. */
export const FREEZE_WORDING: Wording = { command: 'freeze', active: 'froze', passive: 'frozen', mechanism: SESSION };

/** Null for a verb that's neither a fault nor a repair, or that always appears under another name. */
export const WORDINGS: Readonly<Record<FaultAction['verb'], Wording | null>> = {
  isolate: { command: 'isolate', active: 'isolated', mechanism: SILENT },
  partition: { command: 'partition', active: 'partitioned', subject: ['the network', false], mechanism: SILENT },
  kill: { command: 'kill', active: 'killed', mechanism: CLOSED },
  pause: { command: 'pause', active: 'paused', mechanism: SILENT },
  stop: { command: 'stop', active: 'stopped', mechanism: CLOSED },
  restart: { command: 'restart', active: 'restarted', mechanism: CLOSED },
  upgrade: { command: 'restart', active: 'restarted', mechanism: CLOSED },
  wipe: {
    command: 'wipe',
    active: 'wiped',
    mechanism: 'It forgets everything that it acked, and can only get the data back from another server.',
  },
  remove: { command: 'destroy', active: 'destroyed', mechanism: SILENT },
  'power-loss': {
    command: 'cut the power to',
    active: 'cut the power to',
    passive: 'powered off',
    mechanism: ({ action }) => (action.type === 'power-loss' && action.torn ? `${TORN} ${SILENT}` : SILENT),
  },
  'tear-tail': {
    command: 'damage',
    active: 'damaged',
    part: 'log',
    mechanism: 'A server can’t recover a record that’s incomplete.',
  },
  'disconnect-client': { command: 'disconnect', active: 'disconnected', mechanism: SESSION },
  'move-client': { command: 'move', active: 'moved', mechanism: SESSION },
  'move-session': { command: 'move', active: 'moved', part: 'session', mechanism: SESSION },
  'cut-off': { command: 'isolate', active: 'isolated', mechanism: SESSION },
  close: { command: 'reset', active: 'reset', part: 'connection', mechanism: SESSION },
  break: { command: 'reset', active: 'reset', part: 'connection', mechanism: RESET },
  reset: { command: 'lose', active: 'lost', mechanism: RESET },
  cut: { command: 'cut', active: 'cut', mechanism: SILENT },
  link: { command: 'change', active: 'changed', mechanism: linkMechanism },
  network: { command: 'change', active: 'changed', subject: ['all links', true], mechanism: linkMechanism },
  disk: { command: 'degrade', active: 'degraded', part: 'disk', mechanism: diskMechanism },
  clock: {
    command: 'change',
    active: 'changed',
    part: 'clock',
    mechanism:
      'A server times its heartbeats and timeouts by its own clock, so they come early or late. The order of writes needs no clock.',
  },
  dns: {
    command: 'break',
    active: 'broke',
    passive: 'broken',
    part: 'DNS name',
    mechanism: 'Only new connections look up the name, so those fail while the open ones keep working.',
  },
  stall: {
    command: 'stall',
    active: 'stalled',
    mechanism: 'Work queues up behind that thread while the others keep running.',
  },
  expire: {
    command: 'expire',
    active: 'expired',
    part: 'session',
    mechanism: 'The client loses its ephemeral znodes and watches, and needs a new session.',
  },
  reconfig: {
    command: 'request',
    active: 'requested',
    subject: ['a reconfig', false],
    mechanism:
      'A reconfig commits like a write, but needs quorums of both the old and the new voters. A leader that loses its vote steps down.',
  },
  lose: {
    command: 'lose',
    active: 'lost',
    mechanism: 'TCP resends a lost packet, so the message is only late, and so are those behind it.',
  },
  drop: {
    command: 'drop',
    active: 'dropped',
    mechanism: 'TCP never skips a message on an open connection, so ZooKeeper doesn’t resend it.',
  },
  duplicate: {
    command: 'duplicate',
    active: 'duplicated',
    mechanism: 'TCP never delivers a message twice, so ZooKeeper doesn’t expect a copy.',
  },
  hold: { command: 'hold', active: 'held', mechanism: MESSAGE },
  delay: { command: 'delay', active: 'delayed', mechanism: MESSAGE },
  release: { command: 'release', active: 'released', mechanism: EARLY },
  deliver: { command: 'deliver', active: 'delivered', mechanism: EARLY },
  start: { command: 'start', active: 'started', mechanism: null },
  resume: { command: 'resume', active: 'resumed', mechanism: null },
  unstall: { command: 'resume', active: 'resumed', part: 'thread', mechanism: null },
  'let-back': { command: 'reconnect', active: 'reconnected', mechanism: null },
  mend: { command: 'restore', active: 'restored', mechanism: null },
  heal: { command: 'heal', active: 'healed', subject: ['the network', false], mechanism: null },
  calm: { command: 'clear', active: 'cleared', subject: ['all faults', true], mechanism: null },
  recover: { command: 'clear', active: 'cleared', subject: ['the faults', true], mechanism: null },
  'remove-rule': { command: 'remove', active: 'removed', subject: ['a message rule', false], mechanism: null },
  add: null,
  'app-process': null,
  chaos: null,
  invoke: null,
  'message-rule': null,
  'name-client': null,
  'open-client': null,
  packet: null,
  packets: null,
  real: null,
  'reset-stats': null,
  'set-counter': null,
  'tcp-close': null,
  'tcp-hold': null,
  'tcp-open': null,
  'tcp-packet': null,
  'tcp-take': null,
  workload: null,
};

export function mechanismText(fault: FaultAction): string {
  const { verb, isOnClients } = fault;
  const mechanism = WORDINGS[verb]?.mechanism ?? null;
  assert(mechanism !== null, `the fault ${verb} has a mechanism`);
  const text = typeof mechanism === 'function' ? mechanism(fault) : mechanism;
  return isOnClients && (text === CLOSED || text === SILENT) ? SESSION : text;
}

function linkMechanism({ settings }: FaultAction): string {
  const names = settings.map(({ name }) => name);
  if (names.includes('loss')) return 'TCP resends a lost packet, and later messages wait behind it.';
  if (names.includes('bandwidth') && !names.includes('delay')) {
    return 'Limited bandwidth delays a message by its size, so it matters most for snapshots and large znodes.';
  }
  return 'A write waits for each link on its way: to the leader, to a quorum, and back.';
}

function diskMechanism({ action }: FaultAction): string {
  assert(action.type === 'disk', 'a disk fault');
  const { full, failing = null, slow = 1, lying, lateNames } = action.faults;
  if (full === true || failing !== null) {
    return 'A server must log each write before it acks, so it drops out when that fails.';
  }

  if (slow <= 1 && (lying === true || lateNames === true)) {
    return 'The data stays in the page cache, so this does no harm until the power fails.';
  }

  return 'A write commits once a quorum has fsynced it, so a slow disk delays it only if the quorum needs that server.';
}
