/** Finds a follower that's gone for good. While the others keep their quorum, they log only two closed connections, and never try to reach it. */
import type { LoggedFact } from '../facts.ts';
import { formatTimeOfDay } from '../read/timestamp.ts';
import { periodAt, type LoggedServer } from '../timeline.ts';
import type { Fault } from './episodes.ts';
import { roughDurationText, type Finding } from './finding.ts';

/** Both connections of a process close within this time. */
const CLOSING_MS = 1000;
/** If the logs end sooner than this, the follower may be restarting, or the whole ensemble shutting down. */
export const ABSENCE_MS_MIN = 10_000;

/** Returns the first departure, or null if there is none. */
export function findDeparture(servers: readonly LoggedServer[], faults: readonly Fault[]): Finding | null {
  const endMs = Math.max(...servers.filter(({ role }) => role === 'server').map(({ lastMs }) => lastMs));
  const closings = faults.filter(({ match }) => match.rule.id === 'follower-lost');
  const isDeparture = ({ server, match, lastMs: atMs }: Fault): boolean => {
    if (match.rule.id !== 'election-link-lost' || endMs - atMs < ABSENCE_MS_MIN) return false;
    const keepsLeading = [atMs, atMs + ABSENCE_MS_MIN].every((each) => periodAt(server, each)?.state === 'leading');
    const closesBoth = closings.some(
      (each) => each.server === server && each.firstMs - CLOSING_MS < atMs && atMs < each.lastMs + CLOSING_MS,
    );
    return keepsLeading && closesBoth && !isSeenAfter(`s${match.groups['sid']}`, atMs + CLOSING_MS, servers);
  };

  const [report] = faults.filter(isDeparture).sort((a, b) => a.lastMs - b.lastMs);
  return report === undefined ? null : departureFinding(report, endMs);
}

/** Whether the server logs anything after this time, or another one hears from it. */
function isSeenAfter(name: string, afterMs: number, servers: readonly LoggedServer[]): boolean {
  const isContact = ({ shows, about, atMs }: LoggedFact): boolean => atMs > afterMs && about === name && shows !== 'loses';
  return servers.some((each) => (each.name === name && each.lastMs > afterMs) || each.facts.some(isContact));
}

function departureFinding({ server: leader, match, quote, lastMs }: Fault, endMs: number): Finding {
  const name = `s${match.groups['sid']}`;
  return {
    id: 'follower-gone',
    weight: 'weak',
    title: `${name} left the ensemble and didn't come back`,
    summary: `Its connections to the leader closed, and the leader has no contact with it in the remaining ${roughDurationText(endMs - lastMs)} of these logs.`,
    evidence: [{ server: leader.name, text: `The leader, ${leader.name}, loses its connection to ${name}.`, quotes: [quote] }],
    steps: [
      `Check that ${name} is running. If it isn't, look for a deployment, the kernel's OOM killer, and failed liveness probes at ${formatTimeOfDay(lastMs).slice(0, 8)}.`,
    ],
    scenario: 'failures/follower-crash',
    bug: null,
    count: 1,
    atMs: lastMs,
    isOver: false,
  };
}
