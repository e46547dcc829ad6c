/** Ranks what the logs show, and picks the likely root cause. */
import { RULE_WEIGHTS } from '../rules/rule.ts';
import { serverNames, type LoggedServer, type LogTimeline } from '../timeline.ts';
import { findDeparture } from './departures.ts';
import { findEpisodes } from './episodes.ts';
import type { Finding } from './finding.ts';
import { findLeaderLosses, leaderLossFindings, type DiagnosedLoss } from './leader-loss.ts';
import { duplicateIdFindings, standaloneFindings } from './membership.ts';
import { findOutage } from './outage.ts';
import { ruleFindings } from './rule-findings.ts';
import { findRestart, findStoppedMajority } from './stops.ts';

export interface Diagnosis {
  /** The cause of the outage, or else the outage itself. Without one, the most serious fault. Null if nothing in the logs explains a failure. */
  readonly rootCause: Finding | null;
  /** Everything else, most important first. */
  readonly others: readonly Finding[];
}

export function diagnose(timeline: LogTimeline): Diagnosis {
  const { servers } = timeline;
  const sightings = findEpisodes(servers);
  const faults = sightings.flat().flatMap(({ bursts }) => bursts);
  const { losses, restart } = findLosses(timeline);
  const majority = findStoppedMajority(timeline, faults);
  const absences = [findDeparture(servers, faults), restart].filter((finding) => finding !== null);
  const sharedIds = duplicateIdFindings(servers);
  const standalones = standaloneFindings(servers, faults);
  const combined = [...sharedIds, ...standalones, ...leaderLossFindings(losses), ...(majority === null ? [] : [majority]), ...absences];

  const explained = new Set(combined.flatMap(({ explains }) => explains ?? []));
  const unexplained = faults.filter(({ match }) => !explained.has(match.rule.id));
  const { findingIds, reports, causes } = findOutage({ losses, majority, absences }, unexplained);
  const single = ruleFindings(sightings, new Set([...reports, ...causes]), lacksLogs(servers));

  // Servers that share an ID can cause any outage, but a standalone server can't bring down the others' leader.
  const misconfigurations = losses.length > 0 ? sharedIds : [...sharedIds, ...standalones];
  const causeIds = new Set([...misconfigurations.map(({ id }) => id), ...causes.map(({ match }) => match.rule.id)]);
  const outageIds = new Set([...findingIds, ...reports.map(({ match }) => match.rule.id)]);
  const isInvolved = ({ id }: Finding): boolean => causeIds.has(id) || outageIds.has(id);
  const ranked = [...combined, ...single]
    .filter(({ id }) => !explained.has(id))
    .sort((a, b) => rankOf(a) - rankOf(b) || Number(causeIds.has(b.id)) - Number(causeIds.has(a.id)) || a.atMs - b.atMs);
  const findings = [...ranked.filter(isInvolved), ...ranked.filter((finding) => !isInvolved(finding))];

  const rootCause = findings.find((each) => isInvolved(each) || (each.weight !== 'symptom' && each.weight !== 'harmless')) ?? null;
  return { rootCause, others: findings.filter((finding) => finding !== rootCause) };
}

/** A restart shows that a leader was lost even if no follower reports it. A follower's restart is returned separately. */
function findLosses(timeline: LogTimeline): { readonly losses: readonly DiagnosedLoss[]; readonly restart: Finding | null } {
  const losses = findLeaderLosses(timeline);
  const restart = losses.length > 0 ? null : findRestart(timeline);
  if (restart === null) return { losses, restart };

  const { server, wasLeader, fromMs, toMs, finding } = restart;
  return wasLeader ? { losses: [{ leader: server, atMs: fromMs, untilMs: toMs, finding }], restart: null } : { losses, restart: finding };
}

function lacksLogs(servers: readonly LoggedServer[]): boolean {
  return servers.filter(({ role }) => role === 'server').length < Math.max(2, serverNames(servers).length);
}

/** A server that failed to start and later ran doesn't explain what's wrong now. */
function rankOf({ weight, isOver }: Finding): number {
  return weight === 'fatal' && isOver ? RULE_WEIGHTS.indexOf('likely') - 0.5 : RULE_WEIGHTS.indexOf(weight);
}
