/** Puts each incident into one line: its time, its length, and its cause. */

import { pluralize } from '../base/english.ts';
import type { LogIncident } from './diagnosis/diagnose.ts';
import { roughDurationText } from './diagnosis/finding.ts';
import { severityOf } from './diagnosis/incidents.ts';
import { lengthBound, outageMs, type Outage } from './diagnosis/outages.ts';
import type { IncidentReport } from './report.ts';
import { formatLogSecond } from './timeline.ts';

export interface IncidentLine {
  readonly incident: LogIncident;
  readonly time: string;
  /** What was out, and for how long. */
  readonly impact: string;
  readonly cause: string;
  /** Counts the milder incidents of the same kind that have no line of their own; empty if there are none. */
  readonly repeats: string;
}

const BOUNDS = { exact: 'for', 'at least': 'for at least', 'at most': 'for up to' } as const;

/** Returns a line for the worst incident, and then one for each kind of the others. A single incident needs no line. */
export function listIncidents(report: IncidentReport): IncidentLine[] {
  if (report.incidents.length < 2) return [];
  const folded = new Map<string, { readonly incident: LogIncident; readonly repeats: Outage[] }>();
  for (const [i, incident] of report.incidents.entries()) {
    const [worst] = incident.outages;
    const key =
      i === 0 ? 'verdict' : `${incident.cause?.id} ${severityOf(worst)} ${worst.kind === 'server' ? worst.server : ''}`;
    const same = folded.get(key);
    if (same === undefined) folded.set(key, { incident, repeats: [] });
    else same.repeats.push(worst);
  }

  return [...folded.values()].map(({ incident, repeats }) => ({
    incident,
    time: formatLogSecond(incident.outages[0].fromMs, report),
    impact: impactText(incident, report),
    cause: incident.cause?.title ?? "The logs don't show why",
    repeats: repeatsText(repeats),
  }));
}

function repeatsText(outages: readonly Outage[]): string {
  if (outages.length === 0) return '';

  const count = `${pluralize(outages.length, 'more incident')} like this`;
  const lostMs = outages.reduce((sum, outage) => sum + outageMs(outage), 0);
  const [bound, ...others] = new Set(outages.map(lengthBound).filter((each) => each !== 'exact'));
  return lostMs === 0 || others.length > 0
    ? count
    : `${count}, ${BOUNDS[bound ?? 'exact']} ${roughDurationText(lostMs)} in all`;
}

export function formatIncidentLine({ time, impact, cause, repeats }: IncidentLine): string {
  return `${time}: ${impact}. ${cause}${repeats === '' ? '' : ` (${repeats})`}.`;
}

/** Says when the verdict's incident began and how long it lasted; null if it's the only one and the logs give no length. */
export function describeWorstIncident(report: IncidentReport): string | null {
  const [worst, ...others] = report.incidents;
  if (worst === undefined) return null;

  const [{ kind, end, fromMs, toMs }] = worst.outages;
  const impact = `At ${formatLogSecond(fromMs, report)}, ${impactText(worst, report)}.`;
  if (others.length > 0) return `This is the worst of ${report.incidents.length} incidents. ${impact}`;

  // For a server that stays out, the length would only say how much longer the logs go on.
  return toMs > fromMs && (kind === 'leader' || end === 'recovered') ? impact : null;
}

function impactText({ outages }: LogIncident, { servers }: IncidentReport): string {
  const [worst] = outages;
  const isClient = servers.some(({ subject, role }) => subject === worst.server && role === 'client');
  const impact = outageText(worst, isClient);

  // After a quick failover, what's left to fix is the server that stays out.
  const absence = outages.find((outage) => severityOf(outage) === 'server');
  return severityOf(worst) === 'failover' && absence !== undefined
    ? `${impact}, and ${outageText(absence, false)}`
    : impact;
}

function outageText(outage: Outage, isClient: boolean): string {
  const { kind, server } = outage;
  if (kind === 'data') return 'data was lost or had diverged';
  if (kind === 'session') return 'a session ended';
  if (kind === 'leader') return `${server ?? 'the ensemble'} had no leader ${lengthText(outage)}`;
  return `${server ?? 'a follower'} was ${isClient ? 'disconnected' : 'outside the quorum'} ${lengthText(outage)}`;
}

function lengthText(outage: Outage): string {
  const { fromMs, toMs, end, began, repeats } = outage;
  if (repeats !== undefined) return repeatedLengthText(outage, repeats.times);

  const length = roughDurationText(toMs - fromMs);
  if (end === 'unknown') return toMs === fromMs ? 'for an unknown time' : `for at least ${length}`;

  if (end === 'open') {
    return toMs === fromMs
      ? 'with no recovery in these logs'
      : `for at least ${length}, with no recovery in these logs`;
  }

  if (began === 'earlier') return `for one timeout plus ${length}`;
  return `${BOUNDS[lengthBound(outage)]} ${length}`;
}

function repeatedLengthText(outage: Outage, times: number): string {
  const lostMs = outageMs(outage);
  const total = lostMs === 0 ? '' : `, ${BOUNDS[lengthBound(outage)]} ${roughDurationText(lostMs)} in all`;
  const ending = outage.end === 'open' ? ', with no final recovery in these logs' : '';
  return `${times} times within ${roughDurationText(outage.toMs - outage.fromMs)}${total}${ending}`;
}
