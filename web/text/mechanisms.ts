/** The reasons under the events that Why? lists. */
import { assert } from '../../src/base/assert.ts';
import { formatCount, joinWithAnd } from '../../src/base/english.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import { isFaultVerb, type FAULT_WORDINGS } from './verb-wordings.ts';

export const REASONS = {
  earlier: 'This earlier fault was still in effect.',
  quorumLost: 'Now too few servers are in contact for a quorum, so nothing can commit.',
  quorumKept: 'The leader has a quorum even so.',
  quorumBack: 'Enough servers for a quorum are in contact again.',
  resumed: 'This is the first answer after the outage.',
  resumedAfterLongest: 'This is the first answer after the longest stop.',
  lost: 'Its history lacks writes that were confirmed, so they’re lost.',
  refused: 'A server refuses any client that has seen a later zxid than its own.',
  nonVoters: (names: readonly string[]): string =>
    `${joinWithAnd(names)} ${names.length === 1 ? 'is' : 'are'} running, but can’t vote.`,
  noTimeout: 'No follower timed out: each proposal restarts its timeout as a heartbeat would.',
  loop: (turns: number): string =>
    `It tries again each time, and has dropped out ${formatCount(turns)} times in a row.`,
} as const;

export const FATAL_EXIT_TEXT = 'exits because of an error that it can’t recover from';

export const INCOMPLETE_TEXT = 'the ensemble hasn’t fully recovered';

const CLOSED = 'Its connections close, so peers that can reach it notice at once.';
const SILENT = 'No connection is closed, so peers hear only silence and have to wait for a timeout.';
const SESSION = 'A session outlives its connection, and expires only after its timeout passes without a heartbeat.';
const MESSAGE = 'A connection delivers in order, so a late message holds up those behind it.';
const EARLY = 'A connection delivers in order, so this changes only the timing.';
const RESET = 'The connection is reset, and its messages in flight are lost.';
const TORN = 'Only a record that wasn’t fsynced yet can be left half-written.';

/** How each fault works. It's a rule of ZooKeeper or TCP, so it holds whatever the run did next. */
const MECHANISMS: Readonly<Record<keyof typeof FAULT_WORDINGS, string | ((fault: FaultAction) => string)>> = {
  isolate: SILENT,
  partition: SILENT,
  kill: CLOSED,
  pause: SILENT,
  stop: CLOSED,
  restart: CLOSED,
  upgrade: CLOSED,
  wipe: 'It forgets everything that it acked, and can only get the data back from another server.',
  remove: SILENT,
  'power-loss': ({ action }) => (action.type === 'power-loss' && action.torn ? `${TORN} ${SILENT}` : SILENT),
  'tear-tail': 'A server can’t recover a record that’s incomplete.',
  'disconnect-client': SESSION,
  'move-client': SESSION,
  'move-session': SESSION,
  'cut-off': SESSION,
  close: SESSION,
  break: RESET,
  reset: RESET,
  cut: SILENT,
  link: linkMechanism,
  network: linkMechanism,
  disk: diskMechanism,
  clock:
    'A server times its heartbeats and timeouts by its own clock, so they come early or late. The order of writes needs no clock.',
  dns: 'Only new connections look up the name, so those fail while the open ones keep working.',
  stall: 'Work queues up behind that thread while the others keep running.',
  expire: 'The client loses its ephemeral znodes and watches, and needs a new session.',
  reconfig:
    'A reconfig commits like a write, but needs quorums of both the old and the new voters. A leader that loses its vote steps down.',
  lose: 'TCP resends a lost packet, so the message is only late, and so are those behind it.',
  drop: 'TCP never skips a message on an open connection, so ZooKeeper doesn’t resend it.',
  duplicate: 'TCP never delivers a message twice, so ZooKeeper doesn’t expect a copy.',
  hold: MESSAGE,
  delay: MESSAGE,
  release: EARLY,
  deliver: EARLY,
};

export function mechanismText(fault: FaultAction): string {
  const { verb, isOnClients } = fault;
  assert(isFaultVerb(verb), `the fault ${verb} has a mechanism`);
  const mechanism = MECHANISMS[verb];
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
