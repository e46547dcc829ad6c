/** The buttons that end faults. */
import type { FaultKind } from '../../src/text/narration/network.ts';

/** A chip has already named its fault, so its button needs only the verb. */
export const REPAIR_VERBS: Readonly<Record<FaultKind | 'chaos', string>> = {
  partition: 'Heal',
  cut: 'Heal',
  isolated: 'Heal',
  lossy: 'Repair',
  link: 'Restore',
  network: 'Restore',
  held: 'Release',
  down: 'Start',
  off: 'Start',
  paused: 'Resume',
  stalled: 'Unfreeze',
  disk: 'Repair',
  clock: 'Fix',
  dns: 'Restore',
  chaos: 'Stop',
};

export const chipRepairLabel = (verb: string, title: string, detail: string): string =>
  `${verb}: ${title} ${detail}`.trim();

const REPAIRS: Readonly<Record<FaultKind, (subject: string) => string>> = {
  partition: (subject) => (subject === '' ? 'Heal the partition' : `Reconnect ${subject}`),
  cut: (subject) => `Reconnect ${subject}`,
  isolated: (subject) => `Reconnect ${subject}`,
  lossy: (subject) => `Repair ${subject}`,
  link: (subject) => `Restore ${subject}`,
  network: () => 'Restore all links',
  held: (subject) => `Release ${subject}`,
  down: (subject) => `Restart ${subject}`,
  off: (subject) => `Power on ${subject}`,
  paused: (subject) => `Resume ${subject}`,
  stalled: (subject) => `Unfreeze ${subject}`,
  disk: (subject) => `Repair the disk on ${subject}`,
  clock: (subject) => `Fix the clock on ${subject}`,
  dns: (subject) => `Restore DNS for ${subject}`,
};

export function repairLabel(kind: FaultKind, [first = '', ...others]: readonly string[]): string {
  return REPAIRS[kind](others.length < 2 ? [first, ...others].join(' and ') : `${first} and ${others.length} more`);
}
