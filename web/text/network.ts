/** Text of the settings for links, the network, the ensemble's size, and chaos. */
import { pluralize } from '../../src/base/english.ts';
import type { NetworkViewModel } from '../../src/view/stage/stage.ts';
import type { ChaosKind } from '../../src/actions/chaos-faults.ts';

export const NETWORK_TEXT = {
  title: 'Network',
  presets: 'Network preset',
  allLinks: 'all links',
  loss: 'Loss',
  delay: 'Delay',
  perLink: 'Per link',
  perLinkHint: 'Click to edit, Alt-click to cut',
  from: 'from',
  cut: 'cut',
  badLoss: 'Enter a loss from 0 to 99%, such as 30%.',
  badDelay: 'Enter a delay of up to 60 s, such as 80 ms or 1–5 ms.',
} as const;

export const NETWORK_PRESET_LABELS = { initial: 'Default', far: 'Cross-region', flaky: 'Flaky' } as const;

export const toServerLabel = (name: string): string => `to ${name}`;
export const settingLabel = (setting: string, subject: string): string => `${setting}, ${subject}`;

export function tcpRetransmissionText({ retransmitUs, retries, repairsEarly }: NetworkViewModel): string {
  if (retries === 0) return "This scenario doesn't retransmit, so a dropped packet is lost.";
  if (repairsEarly) {
    return `TCP resends a lost packet as soon as a later one gets through, or else after ${retransmitUs / 1000} ms. Repeated timeouts double that wait.`;
  }
  return `TCP resends a dropped packet after ${retransmitUs / 1000} ms and doubles the wait each time. After ${retries} retries, the connection resets.`;
}

export const LINK_SETTINGS_TEXT = {
  same: 'Same both ways',
  cut: 'Cut',
  reset: 'Reset connection',
  restore: 'Restore defaults',
} as const;
export const linkTitle = (one: string, other: string): string => `Link ${one} ↔ ${other}`;

export const ENSEMBLE_SIZE_TEXT = {
  title: 'Ensemble',
  voters: 'Voters',
  observers: 'Observers',
  add: 'Add a server live',
  addNonMember: 'Add a non-member',
  fewer: 'Fewer',
  more: 'More',
} as const;

/** `voters` leaves out destroyed ones, which have failed already. */
export function quorumSizeText(needed: number, voters: number): string {
  const spare = voters - needed;
  return `The quorum is ${needed}, so ${spare <= 0 ? 'no server' : pluralize(spare, 'server')} can fail.`;
}

export const RESIZE_RESTARTS_TEXT =
  'Changing the size restarts the run. With dozens of voters, each election takes a while to compute.';
export const CANNOT_RESIZE_TEXT = "A recorded session can't change its size.";

export const CHAOS_TEXT = {
  title: 'Chaos',
  every: 'Every',
  kinds: 'Kinds of faults',
  text: 'Faults come from the seed and are recorded as script lines, so a shared link replays them exactly. Playback stops at the first violation.',
} as const;

export const CHAOS_KIND_NAMES: Readonly<Record<ChaosKind, string>> = {
  crash: 'Crashes',
  partition: 'Partitions',
  power: 'Power loss',
  loss: 'Lossy links',
  pause: 'Pauses',
  disk: 'Slow disks',
};

export const LINK_MENU_TEXT = {
  cut: (from: string, to: string) => `Cut ${from} → ${to}`,
  mend: (from: string, to: string) => `Repair ${from} → ${to}`,
  cutBoth: 'Cut both',
  mendBoth: 'Repair both',
  more: { label: 'More…', hint: 'loss, delay, and reset' },
} as const;
