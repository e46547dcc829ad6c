/** Puts each incident into one line: its time, its length, and its cause. */
import { pluralize } from '../base/english.ts';
import type { LogIncident } from './diagnosis/diagnose.ts';
import { roughDurationText } from './diagnosis/finding.ts';
import { severityOf } from './diagnosis/incidents.ts';
import type { Outage } from './diagnosis/outages.ts';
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

/** Says which incident the verdict is about; null if there are no others. */
export function describeWorstIncident(report: IncidentReport): string | null {
  const [worst] = listIncidents(report);
  return worst === undefined ? null : `This is the worst of ${report.incidents.length} incidents. At ${worst.time}, ${worst.impact}.`;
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

function lengthText({ fromMs, toMs, end }: Outage): string {
  if (end === 'unknown') return 'for an unknown time';
  if (end === 'recovered') return `for ${roughDurationText(toMs - fromMs)}`;
  return toMs === fromMs
    ? 'with no recovery in these logs'
    : `for at least ${roughDurationText(toMs - fromMs)}, with no recovery in these logs`;
}
