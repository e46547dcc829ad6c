/** User-facing text for events that emit no notes, for parts of the simulator's state, and for plain values. */

import type { TraceEvent } from '../../actions/trace-event.ts';
import { pluralize } from '../../base/english.ts';
import type { Effect, Item } from '../../base/step.ts';
import type { DiskFaults } from '../../kernel/disk-state.ts';

/** Descriptions of events without input or effect, by actor. */
export const ACTOR_ACTIVITIES: Readonly<Record<TraceEvent['actor'], string>> = {
  thread: '',
  disk: 'an fsync completes',
  link: 'a connection attempt arrives or a connection times out',
  driver: 'the script checks its condition',
  input: '',
};

export const ACTOR_LABELS: Readonly<Record<TraceEvent['actor'], string>> = {
  thread: 'thread',
  disk: 'disk',
  link: 'network',
  driver: 'script',
  input: 'external',
};

export const EVENT_TEXT = {
  gets: (title: string): string => `receives ${title}`,
  gotAndDid: (got: string, did: string): string => `${got}, then ${did}`,
  from: (title: string, peer: string): string => `${title} from ${peer}`,
  to: (title: string, peer: string): string => `${title} to ${peer}`,
} as const;

/** Describes an effect. `titleOf` names the packet, item or record that it carries. */
export function describeEffect(
  effect: Effect,
  titleOf: (item: Item) => string,
  nameOf: (node: number) => string,
): string {
  switch (effect.type) {
    case 'send':
      return `sends ${titleOf(effect.packet)}`;
    case 'enqueue':
      return `enqueues ${titleOf(effect.item)}`;
    case 'append':
      return `appends ${titleOf(effect.record)} to ${effect.file}`;
    case 'fsync':
      return `starts an fsync of ${effect.files.join(', ')}`;
    case 'create':
    case 'delete':
    case 'truncate':
      return `${effect.type}s ${effect.file}`;
    case 'rename':
      return `renames ${effect.from} to ${effect.to}`;
    case 'connect':
      return `connects to ${nameOf(effect.to)}'s ${effect.port} port`;
    case 'listen':
      return `listens on the ${effect.port} port`;
    case 'unlisten':
      return `stops listening on the ${effect.port} port`;
    case 'close':
      return 'closes a connection';
    case 'start':
      return 'starts a thread';
    case 'signal':
      return `signals ${effect.condition}`;
    case 'interrupt':
      return 'interrupts a thread';
    case 'exit':
      return `exits: ${effect.reason}`;
    case 'continue':
      return `continues with ${titleOf(effect.item)}`;
    case 'atomic':
      return `performs ${effect.effects.length} effects atomically`;
    default:
      return '';
  }
}

export const STATE_PART_LABELS = {
  network: 'network',
  script: 'script',
  connections: 'connection list',
  process: 'process',
  disk: 'disk',
  thread: (label: string): string => `thread ${label}`,
  file: (file: string): string => `file ${file}`,
  connection: (port: string, one: string, other: string): string => `${port} connection from ${one} to ${other}`,
  endOf: (name: string): string => `${name}'s end`,
  way: (one: string, other: string): string => `${one} to ${other}`,
  endOfWay: (one: string, other: string): string => `receiving end of ${one} to ${other}`,
} as const;

export const VALUE_TEXT = {
  never: 'never',
  entries: (entries: number): string => `${entries} ${entries === 1 ? 'entry' : 'entries'}`,
  bytes: (bytes: number): string => pluralize(bytes, 'byte'),
} as const;

export function describeDiskFault({ failing, full, slow, lying, lateNames }: DiskFaults): string[] {
  return [
    ...(full ? ['full'] : []),
    ...(slow > 1 ? [`${slow}× slower`] : []),
    ...(lying ? ['ignores fsync'] : []),
    ...(lateNames ? ['delayed directory sync'] : []),
    ...(failing === null ? [] : [`${failing.op === 'any' ? 'I/O' : failing.op} errors`]),
  ];
}

/** Labels shown instead of a server's state while its process does not run. */
export const POWER_LABELS = { starting: 'STARTING', down: 'DOWN', off: 'POWERED OFF' } as const;
