/** How cards and captions word each verb. The record is complete, so the compiler asks for the words of a new one. */
import type { FaultAction } from '../../src/view/live/fault-actions.ts';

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
}

/** For the stalls of both of a client's threads. */
export const FREEZE_WORDING: Wording = { command: 'freeze', active: 'froze', passive: 'frozen' };

/** Each of these also has a mechanism in `mechanisms.ts`, which only Why? loads. */
export const FAULT_WORDINGS = {
  isolate: { command: 'isolate', active: 'isolated' },
  partition: { command: 'partition', active: 'partitioned', subject: ['the network', false] },
  kill: { command: 'kill', active: 'killed' },
  pause: { command: 'pause', active: 'paused' },
  stop: { command: 'stop', active: 'stopped' },
  restart: { command: 'restart', active: 'restarted' },
  upgrade: { command: 'restart', active: 'restarted' },
  wipe: { command: 'wipe', active: 'wiped' },
  remove: { command: 'destroy', active: 'destroyed' },
  'power-loss': { command: 'cut the power to', active: 'cut the power to', passive: 'powered off' },
  'tear-tail': { command: 'damage', active: 'damaged', part: 'log' },
  'disconnect-client': { command: 'disconnect', active: 'disconnected' },
  'move-client': { command: 'move', active: 'moved' },
  'move-session': { command: 'move', active: 'moved', part: 'session' },
  'cut-off': { command: 'isolate', active: 'isolated' },
  close: { command: 'reset', active: 'reset', part: 'connection' },
  break: { command: 'reset', active: 'reset', part: 'connection' },
  reset: { command: 'lose', active: 'lost' },
  cut: { command: 'cut', active: 'cut' },
  link: { command: 'change', active: 'changed' },
  network: { command: 'change', active: 'changed', subject: ['all links', true] },
  disk: { command: 'degrade', active: 'degraded', part: 'disk' },
  clock: { command: 'change', active: 'changed', part: 'clock' },
  dns: { command: 'break', active: 'broke', passive: 'broken', part: 'DNS name' },
  stall: { command: 'stall', active: 'stalled' },
  expire: { command: 'expire', active: 'expired', part: 'session' },
  reconfig: { command: 'request', active: 'requested', subject: ['a reconfig', false] },
  lose: { command: 'lose', active: 'lost' },
  drop: { command: 'drop', active: 'dropped' },
  duplicate: { command: 'duplicate', active: 'duplicated' },
  hold: { command: 'hold', active: 'held' },
  delay: { command: 'delay', active: 'delayed' },
  release: { command: 'release', active: 'released' },
  deliver: { command: 'deliver', active: 'delivered' },
} as const satisfies Partial<Record<FaultAction['verb'], Wording>>;

/** Null for a verb that's neither a fault nor a repair, or that always appears under another name. */
export const WORDINGS: Readonly<Record<FaultAction['verb'], Wording | null>> = {
  ...FAULT_WORDINGS,
  start: { command: 'start', active: 'started' },
  resume: { command: 'resume', active: 'resumed' },
  unstall: { command: 'resume', active: 'resumed', part: 'thread' },
  'let-back': { command: 'reconnect', active: 'ended the cut-off of', passive: 'no longer cut off' },
  mend: { command: 'restore', active: 'restored' },
  heal: { command: 'heal', active: 'healed', subject: ['the network', false] },
  calm: { command: 'clear', active: 'cleared', subject: ['all faults', true] },
  recover: { command: 'clear', active: 'cleared', subject: ['the faults', true] },
  'remove-rule': { command: 'remove', active: 'removed', subject: ['a message rule', false] },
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

export function isFaultVerb(verb: FaultAction['verb']): verb is keyof typeof FAULT_WORDINGS {
  return verb in FAULT_WORDINGS;
}
