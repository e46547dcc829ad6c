/** Finds the faults that could have caused an incident, by how far their harm reaches and when they happened. */

import { syncLimitMs } from '../states.ts';
import { periodAt, type LoggedServer } from '../timeline.ts';
import { DEFAULT_TIMEOUT_MS, isOver, recoveryMs, TRANSIENT_MS_MAX, type Fault } from './episodes.ts';
import type { Finding } from './finding.ts';
import type { DiagnosedLoss } from './leader-loss.ts';

export interface Causes {
  /** The findings that show the outage by combining entries. */
  readonly findings: readonly Finding[];
  /** The entries that show it on their own. */
  readonly reports: readonly Fault[];
  readonly causes: readonly Fault[];
}

/** What shows the incident. */
interface Signals {
  readonly losses: readonly DiagnosedLoss[];
  readonly majority: Finding | null;
  /** Followers that left or restarted. */
  readonly absences: readonly Finding[];
  readonly faults: readonly Fault[];
  /** When the next incident begins. */
  readonly untilMs: number;
}

/** When something was found to be gone, at first and at last, and how long it had to be silent for that. */
interface Detection {
  readonly firstMs: number;
  readonly lastMs: number;
  readonly timeoutMs: number;
}

const DEFAULT_TICK_MS = 2000;
/** A server leaves its role within this time of an error that it can't work with. */
const REACTION_MS = 1000;

/** Explains a lost leader, or else a server that's out of the quorum, or else an ended session. */
export function findCauses(
  { losses, majority, absences, faults: own, untilMs }: Signals,
  nearby: readonly Fault[],
): Causes {
  const faults = nearby.filter(({ match: { rule } }) => rule.weight !== 'symptom' && rule.weight !== 'harmless');
  const stalls = faults.filter(({ stall }) => stall !== null);
  const failures = faults.filter(takesServerOut);
  const leadsTo = (fault: Fault, report: Fault): boolean => couldLeadTo(fault, report, untilMs);

  const stepDowns = own.filter(({ match }) => match.rule.ends === 'quorum');
  if (losses.length > 0 || stepDowns.length > 0) {
    // A delay can only make something time out, and nothing had to if a majority was down.
    const suspects = [...(majority?.id === 'majority-stopped' ? [] : stalls), ...failures].filter(
      (fault) => fault.server.role !== 'client' && !isCoveredBy(majority, fault),
    );
    const sinceMs = Math.min(...losses.map(({ atMs }) => atMs), ...stepDowns.map(({ firstMs }) => firstMs));
    const isOwn = new Set(own);
    const isCause = (fault: Fault): boolean =>
      losses.some((loss) => couldCostLeader(fault, loss)) ||
      stepDowns.some((report) => leadsTo(fault, report)) ||
      (isOwn.has(fault) && fault.firstMs > sinceMs && keepsServerDown(fault));

    const shown = [...losses.map(({ finding }) => finding), ...(majority === null ? [] : [majority])];
    return { findings: shown, reports: stepDowns, causes: suspects.filter(isCause) };
  }

  const reports = own.filter(({ match }) => match.rule.ends !== 'session');
  const findings = majority === null ? absences : [majority, ...absences];
  if (reports.length > 0 || findings.length > 0) {
    const partings = reports.filter(({ match }) => match.rule.ends === 'following');
    const isCause = (stall: Fault): boolean =>
      partings.some((report) => areLinked(stall, report) && leadsTo(stall, report));
    return { findings, reports, causes: stalls.filter(isCause) };
  }

  const isCause = (fault: Fault): boolean =>
    own.some((report) => reachesSession(fault, report) && leadsTo(fault, report));
  return { findings: [], reports: own, causes: faults.filter(isCause) };
}

/**
 * Whether the entry adds nothing to a lost majority. That accounts for each follower that timed out, and connections
 * keep failing afterward while there's no quorum.
 */
function isCoveredBy(majority: Finding | null, { match: { rule }, firstMs }: Fault): boolean {
  if (majority === null) return false;

  const isFailedConnection = rule.canPass === true || rule.id === 'sync-timeout';
  return rule.id === 'follower-silent' || (isFailedConnection && firstMs > majority.atMs);
}

/** Whether the fault kept a server from working in the ensemble. One that the server outlived didn't. */
export function takesServerOut(fault: Fault): boolean {
  const { match, server, lastMs, recoveries } = fault;
  const { rule, reach } = match;
  if (reach === 'ensemble') return true;
  if (reach !== 'server' || server.role === 'client' || rule.isStall === true || rule.ends === 'quorum') return false;
  if (rule.canPass === true || rule.ends === 'following') return true;

  const isFatal = rule.weight === 'fatal';
  const period = periodAt(server, lastMs);
  const hasRole = period !== undefined && period.state !== 'looking' && lastMs <= period.toMs;
  const hadWorked = (recoveries[0] ?? Infinity) < lastMs;
  if (!hasRole) return !isOver(fault) || (isFatal && hadWorked);

  // A process can take a while to die.
  const leavesRole =
    period.toMs < server.lastMs && period.toMs - lastMs <= (isFatal ? DEFAULT_TIMEOUT_MS : REACTION_MS);
  return leavesRole || (isFatal && !isOver(fault));
}

/** Whether the server is still down because of this fault when the logs end. */
export function keepsServerDown(fault: Fault): boolean {
  const last = fault.server.periods.at(-1);
  const keepsRole = last !== undefined && last.state !== 'looking' && last.toMs - fault.lastMs > DEFAULT_TIMEOUT_MS;
  return fault.match.rule.weight === 'fatal' && !isOver(fault) && !keepsRole;
}

/** The logs show what happened to this leader, so only its own death or stall can be behind it. */
function couldCostLeader(fault: Fault, { leader, atMs, untilMs, finding }: DiagnosedLoss): boolean {
  const { server, match, firstMs } = fault;
  const detection = { firstMs: atMs, lastMs: atMs, timeoutMs: timeoutOf(leader) };
  if (match.rule.isStall === true) {
    return server === leader && finding.id !== 'leader-stopped' && fillsTimeout(fault, detection);
  }

  // If no election ends the outage, any server that's down may be the reason. A leader that froze can say why only once
  // it resumes.
  const isSuspect = server === leader || untilMs - atMs > TRANSIENT_MS_MAX;
  const lastWordMs = Math.max(untilMs, finding.silence?.toMs ?? atMs) + REACTION_MS;
  return match.rule.weight === 'fatal' && isSuspect && firstMs <= lastWordMs && lastsUntil(fault, detection);
}

/** Whether the fault happened at the right time to cause what the report shows. */
function couldLeadTo(fault: Fault, report: Fault, nextIncidentMs: number): boolean {
  const { firstMs, match, server } = report;
  // A burst that was merged to save memory may reach into later incidents.
  const lastMs = report.lastMs < nextIncidentMs ? report.lastMs : firstMs;
  const detection = { firstMs, lastMs, timeoutMs: Number(match.groups['ms'] ?? timeoutOf(server)) };
  if (fault.stall !== null) {
    // Servers ping each other twice per tick, so a peer gives up only if the stall is within half a tick of the whole
    // timeout.
    const isLongEnough =
      match.rule.ends === 'session' ||
      fault.stall.toMs - fault.stall.fromMs + tickMsOf(server) / 2 >= detection.timeoutMs;
    return isLongEnough && fillsTimeout(fault, detection);
  }

  // A dead peer is noticed only in the election that follows. A weak entry at that point is just another consequence.
  const untilMs = fault.match.rule.weight === 'weak' ? lastMs : recoveryMs(report);
  return fault.firstMs <= untilMs && lastsUntil(fault, detection);
}

function lastsUntil(fault: Fault, { firstMs, timeoutMs }: Detection): boolean {
  return fault.lastMs >= firstMs - timeoutMs || recoveryMs(fault) >= firstMs;
}

/** Heartbeats are sent several times per timeout, so a stall has to cover most of one to make it run out. */
function fillsTimeout({ stall }: Fault, { firstMs, lastMs, timeoutMs }: Detection): boolean {
  return stall !== null && Math.min(stall.toMs, lastMs) - Math.max(stall.fromMs, firstMs - timeoutMs) > timeoutMs / 2;
}

/** Clients, and followers among themselves, play no part in the connection between a follower and its leader. */
function areLinked(stall: Fault, { server, firstMs }: Fault): boolean {
  if (stall.server.role === 'client') return false;
  const mayLead = (each: LoggedServer): boolean => (periodAt(each, firstMs)?.state ?? 'leading') === 'leading';
  return stall.server === server || mayLead(stall.server) || mayLead(server);
}

/** A stalled process or a dead client may end any session, but a failed connection only its own. */
function reachesSession({ match: { rule, reach }, server, session }: Fault, report: Fault): boolean {
  if (reach === 'request' || rule.ends === 'session') return false;
  if (session !== null && session === report.session) return true;
  if (server.role === 'server') return rule.isStall === true;
  return server === report.server || (reach === 'server' && (rule.isStall === true || rule.weight === 'fatal'));
}

/** Returns a client's session timeout, or the time for which a server waits for its peers. */
function timeoutOf({ sources }: LoggedServer): number {
  return (
    sources.flatMap(({ settings }) => settings.get('timeout') ?? syncLimitMs(settings) ?? []).at(-1) ??
    DEFAULT_TIMEOUT_MS
  );
}

export function tickMsOf({ sources }: LoggedServer): number {
  return sources.flatMap(({ settings }) => settings.get('tickTime') ?? []).at(-1) ?? DEFAULT_TICK_MS;
}
