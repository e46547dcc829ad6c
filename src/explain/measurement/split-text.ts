/** Words the parts of a wait so that the printed figures add up. */

import { joinWithAnd } from '../../base/english.ts';
import type { TimePart, TimeUse } from './pieces.ts';

const USE_TEXT: Readonly<Record<TimeUse, string>> = {
  network: 'on the network',
  disk: 'waiting for disks',
  queue: 'in queues and processing',
  timer: 'waiting for timeouts and timers',
  session: 'waiting for a session to time out',
  'other-client': 'waiting for other clients',
  paused: 'in a pause',
  cut: 'behind a cut',
  timeout: 'while the followers waited out syncLimit for a silent leader',
  'leader-timeout': 'while the leader waited out syncLimit for silent followers',
  leaderless: 'without a working leader',
  'no-quorum': 'with too few servers for a quorum',
  backoff: "waiting for TCP's next retransmission after the network healed",
  election: 'in the election and synchronization',
  reconnect: 'without a connection',
  'no-server': 'with no server to connect to',
  unanswered: 'on a connection that brought no answer',
  scheduled: 'waiting for a scheduled fault or repair',
  other: "waiting for something that the run doesn't show",
};

/**
 * `parts` follows the total, as in `84.1 ms: 80.9 ms on the network and 3.2 ms waiting for disks`. It's empty if
 * nothing is known.
 */
export function describeSplit(all: readonly TimePart[]): { readonly total: string; readonly parts: string } {
  const totalUs = sumUs(all);
  const { stepUs, format } = chooseScale(totalUs);
  const total = Math.round(totalUs / stepUs);
  const groups = [...new Set(all.map(({ use }) => use))]
    .map((use) => all.filter((part) => part.use === use).sort((a, b) => b.us - a.us))
    .sort((a, b) => sumUs(b) - sumUs(a));
  const steps = apportion(
    groups.map((group) => sumUs(group) / stepUs),
    total,
  );

  const parts = groups.flatMap((group, i) => {
    const [[main], own = 0] = [group, steps[i]];
    if (main === undefined || own === 0) return [];

    const text = `${own === total ? 'all of it' : format(own)} ${USE_TEXT[main.use]}`;
    if (main.use === 'no-server') return `${text} (${main.place})`;

    // Only a part that matters gets a place, and only if most of it was spent there.
    if (main.place === '' || main.us < sumUs(group) / 2 || sumUs(group) < totalUs / 4) return text;
    const there = Math.min(own, Math.round(main.us / stepUs));
    return `${text} (${there === own || group.length === 1 ? '' : `${format(there)} of it `}${main.place})`;
  });

  const isUnknown = all.every(({ use }) => use === 'other');
  return { total: format(total), parts: isUnknown ? '' : `${parts.length === 1 ? ',' : ':'} ${joinWithAnd(parts)}` };
}

function sumUs(parts: readonly TimePart[]): number {
  return parts.reduce((sum, { us }) => sum + us, 0);
}

/** Three digits of the total. */
function chooseScale(total: number): { readonly stepUs: number; readonly format: (steps: number) => string } {
  let stepUs = 1;
  while (total >= 1000 * stepUs && stepUs < 1_000_000) stepUs *= 10;
  const [unit, unitUs] = stepUs >= 10_000 ? (['s', 1_000_000] as const) : (['ms', 1000] as const);
  const decimals = String(unitUs / stepUs).length - 1;
  return { stepUs, format: (steps) => `${((steps * stepUs) / unitUs).toFixed(decimals)} ${unit}` };
}

/** Rounds each share down, and then up for those with the largest remainders until they add up to `sum`. */
function apportion(shares: readonly number[], sum: number): number[] {
  const missing = shares.reduce((left, share) => left - Math.floor(share), sum);
  const raised = [...shares.entries()].sort(([, a], [, b]) => (b % 1) - (a % 1)).slice(0, missing);
  return shares.map((share, i) => Math.floor(share) + Number(raised.some(([index]) => index === i)));
}
