/** The reasons under the events that Why? lists. A fault's reason is a rule of ZooKeeper or TCP, so it holds whatever the run did next. */
import { formatCount } from '../../src/base/english.ts';
import type { DiskFaults } from '../../src/kernel/disk-state.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';

export const REASONS = {
  earlier: 'This earlier fault was still active.',
  quorumLost: 'Now too few servers are in contact for a quorum, so nothing can commit.',
  quorumKept: 'The leader kept its quorum.',
  quorumBack: 'Enough servers for a quorum are in contact again.',
  resumed: 'This is the first answer after the outage.',
  resumedAfterLongest: 'This is the first answer after the longest stop.',
  lost: 'Its history lacks writes that were confirmed, so they’re lost.',
  refused: 'A server refuses any client that has seen a later zxid than its own.',
  loop: (turns: number): string => `It tries again each time, and has dropped out ${formatCount(turns)} times in a row.`,
} as const;

export const FATAL_EXIT_TEXT = 'exits because of an error that it can’t recover from';

const CLOSED = 'Its connections close, so peers that can reach it notice at once.';
const SILENT = 'No connection is closed, so peers hear only silence and have to wait for a timeout.';
const SESSION = 'A session outlives its connection, and expires only after its timeout passes without a heartbeat.';
const MESSAGE = 'A connection delivers in order, so a late message holds up those behind it.';
const EARLY = 'A connection delivers in order, so this changes only the timing.';
const TORN = 'Only a record that wasn’t fsynced yet can be left half-written.';

const MECHANISMS: Partial<Record<FaultAction['verb'], string>> = {
  kill: CLOSED,
  stop: CLOSED,
  restart: CLOSED,
  upgrade: CLOSED,
  hold: MESSAGE,
  delay: MESSAGE,
  deliver: EARLY,
  release: EARLY,
  drop: 'TCP never skips a message on an open connection, so ZooKeeper doesn’t resend it.',
  duplicate: 'TCP never delivers a message twice, so ZooKeeper doesn’t expect a copy.',
  reconfig:
    'A reconfig commits like a write, but needs quorums of both the old and the new voters. A leader that loses its vote steps down.',
  isolate: SILENT,
  partition: SILENT,
  cut: SILENT,
  pause: SILENT,
  'power-loss': SILENT,
  remove: SILENT,
  wipe: 'It forgets everything that it acked, and can only get the data back from another server.',
  dns: 'Only new connections look up the name, so those fail while the open ones keep working.',
  clock: 'A server times its heartbeats and timeouts by its own clock, so they come early or late. The order of writes needs no clock.',
  expire: 'The client loses its ephemeral znodes and watches, and needs a new session.',
  stall: 'Work queues up behind that thread while the others keep running.',
};

export function mechanismText({ verb, action, setting, isOnClients }: FaultAction): string {
  if (action.type === 'disk') return diskText(action.faults);
  if (verb === 'link' || verb === 'network') return linkText(setting);
  if (action.type === 'power-loss' && action.torn) return `${TORN} ${SILENT}`;
  return isOnClients && verb !== 'expire' && verb !== 'clock' ? SESSION : (MECHANISMS[verb] ?? '');
}

function linkText(setting: string): string {
  if (setting.includes('% loss'))
    return 'TCP resends a dropped packet after a timeout that doubles each time, and later messages wait behind it.';
  if (setting.includes('Mbit/s') && !setting.includes('delay'))
    return 'Limited bandwidth delays a message by its size, so it matters most for snapshots and large znodes.';
  return 'A write waits for each link on its way: to the leader, to a quorum, and back.';
}

function diskText({ full, failing, slow = 1, lying, lateNames }: Partial<DiskFaults>): string {
  if (full === true || (failing ?? null) !== null) return 'A server must log each write before it acks, so it drops out when that fails.';
  if (slow > 1) return 'A write commits once a quorum has fsynced it, so a slow disk delays it only if the quorum needs that server.';
  return lying === true || lateNames === true ? 'The data stays in the page cache, so this does no harm until the power fails.' : '';
}
