/** Puts each incident into one line: its time, its length, and its cause. */
import { pluralize } from '../base/english.ts';
import type { LogIncident } from './diagnosis/diagnose.ts';
import { roughDurationText } from './diagnosis/finding.ts';
import { severityOf } from './diagnosis/incidents.ts';
import { lengthBound, type Outage } from './diagnosis/outages.ts';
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

/** Returns a line for the worst incident, and then one for each kind of the others. A single incident needs no line. */
export function listIncidents(report: IncidentReport): IncidentLine[] {
  if (report.incidents.length < 2) return [];
  const folded = new Map<string, { readonly incident: LogIncident; repeats: number }>();
  for (const [i, incident] of report.incidents.entries()) {
    const [worst] = incident.outages;
    const key = i === 0 ? 'verdict' : `${incident.cause?.id} ${severityOf(worst)} ${worst.kind === 'server' ? worst.server : ''}`;
    const same = folded.get(key);
    if (same === undefined) folded.set(key, { incident, repeats: 0 });
    else same.repeats += 1;
  }

  return [...folded.values()].map(({ incident, repeats }) => ({
    incident,
    time: formatLogSecond(incident.outages[0].fromMs, report),
    impact: impactText(incident, report),
    cause: incident.cause?.title ?? "The logs don't show why",
    repeats: repeats === 0 ? '' : `${pluralize(repeats, 'more incident')} like this`,
  }));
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
  const failover = worst.kind === 'server' ? outages.find(({ kind }) => kind === 'leader') : undefined;
  const isClient = servers.some(({ subject, role }) => subject === worst.server && role === 'client');
  return [...(failover === undefined ? [] : [outageText(failover, false)]), outageText(worst, isClient)].join(', and ');
}

function outageText(outage: Outage, isClient: boolean): string {
  const { kind, server } = outage;
  if (kind === 'data') return 'data was lost or had diverged';
  if (kind === 'session') return 'a session ended';
  if (kind === 'leader') return `${server ?? 'the ensemble'} had no leader ${lengthText(outage)}`;
  return `${server ?? 'a follower'} was ${isClient ? 'disconnected' : 'outside the quorum'} ${lengthText(outage)}`;
}

function lengthText(outage: Outage): string {
  const { fromMs, toMs, end, began } = outage;
  const length = roughDurationText(toMs - fromMs);
  if (end === 'unknown') return toMs === fromMs ? 'for an unknown time' : `for at least ${length}`;
  if (end === 'open') return toMs === fromMs ? 'with no recovery in these logs' : `for at least ${length}, with no recovery in these logs`;
  if (began === 'earlier') return `for one timeout plus ${length}`;
  return { exact: `for ${length}`, 'at least': `for at least ${length}`, 'at most': `for up to ${length}` }[lengthBound(outage)];
}
