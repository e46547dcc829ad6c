/** Finds followers that are gone for good. */

import { isContactWith, type LoggedFact } from '../facts.ts';
import { formatLogSecond, periodAt, serversEndMs, type LoggedServer, type LogTimeline } from '../timeline.ts';
import type { Fault } from './episodes.ts';
import { roughDurationText, type Finding } from './finding.ts';

/** Both connections of a process close within this time. */
export const CLOSING_MS = 1000;
/** If the logs end sooner than this, the follower may be restarting, or the whole ensemble shutting down. */
export const ABSENCE_MS_MIN = 10_000;

/** While the others keep their quorum, they log only two closed connections, and never try to reach the follower. */
export function findDepartures(
  timeline: LogTimeline,
  faults: readonly Fault[],
): { readonly name: string; readonly finding: Finding }[] {
  const { servers } = timeline;
  const endMs = serversEndMs(servers);
  const closings = faults.filter(({ match }) => match.rule.id === 'follower-lost');
  const isDeparture = ({ server, match, lastMs: atMs }: Fault): boolean => {
    if (match.rule.id !== 'election-link-lost' || endMs - atMs < ABSENCE_MS_MIN) return false;
    const keepsLeading = [atMs, atMs + ABSENCE_MS_MIN].every((each) => periodAt(server, each)?.state === 'leading');
    if (!keepsLeading || isSeenAfter(`s${match.groups['sid']}`, atMs + CLOSING_MS, servers)) return false;
    return closings.some(
      (each) => each.server === server && each.firstMs - CLOSING_MS < atMs && atMs < each.lastMs + CLOSING_MS,
    );
  };

  return faults
    .filter(isDeparture)
    .map((report) => ({ name: `s${report.match.groups['sid']}`, finding: departureFinding(report, timeline) }));
}

/** Whether the server logs anything after this time, or another one hears from it. */
export function isSeenAfter(name: string, afterMs: number, servers: readonly LoggedServer[]): boolean {
  const isContact = (fact: LoggedFact): boolean => fact.atMs > afterMs && isContactWith(name, fact);
  return (
    servers.some((each) => each.name === name && each.lastMs > afterMs) ||
    servers.some(({ facts }) => facts.findLast(isContact) !== undefined)
  );
}

function departureFinding({ server: leader, match, quote, lastMs }: Fault, timeline: LogTimeline): Finding {
  const endMs = serversEndMs(timeline.servers);
  const name = `s${match.groups['sid']}`;
  return {
    id: 'follower-gone',
    weight: 'weak',
    title: `${name} left the ensemble and didn't come back`,
    summary: `Its connections to the leader closed, and the leader has no contact with it in the remaining ${roughDurationText(endMs - lastMs)} of these logs.`,
    evidence: [
      { server: leader.name, text: `The leader, ${leader.name}, loses its connection to ${name}.`, quotes: [quote] },
    ],
    steps: [
      `Check that ${name} is running. If it isn't, look for a deployment, the kernel's OOM killer, and failed liveness probes at ${formatLogSecond(lastMs, timeline)}.`,
    ],
    scenario: 'failures/follower-crash',
    bug: null,
    count: 1,
    atMs: lastMs,
    isOver: false,
  };
}
