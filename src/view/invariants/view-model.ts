/** The view model of the invariants panel at one moment, with the overall status. */

import type { NameLookup } from '../../ensemble/names.ts';
import { describeViolation, PROPERTIES_BY_ID } from '../../properties/catalog.ts';
import type { PropertyReport } from '../../properties/checker.ts';
import { propertyTitle } from '../../properties/names.ts';
import { networkAnomaliesUpTo } from '../causes/causal-chain.ts';
import type { CausalStep } from '../causes/evidence.ts';
import type { EventLog } from '../record/event-log.ts';
import { summarizeInvariants, type InvariantSummary } from './summary.ts';

export interface PropertyViewModel {
  readonly id: string;
  readonly title: string;
  /** What must hold, as a sentence. */
  readonly statement: string;
  /** Description of the event that exercises the property. */
  readonly exercisedBy: string;
  readonly status: PropertyReport['status'];
  /** Why the invariant couldn't be decided, as a sentence. Empty if it was, or if it doesn't say. */
  readonly reason: string;
  /** First violation; null for none. */
  readonly violation: { readonly event: number; readonly at: number; readonly text: string } | null;
}

/** Comparator that orders invariants by their first violation. */
export function byFirstViolation(a: PropertyViewModel, b: PropertyViewModel): number {
  return (a.violation?.event ?? 0) - (b.violation?.event ?? 0);
}

export interface PropertiesViewModel extends InvariantSummary {
  /** Actions before the leading violation that a TCP network cannot cause, such as a lost message. */
  readonly anomalies: readonly CausalStep[];
  readonly properties: readonly PropertyViewModel[];
}

function capitalized(text: string): string {
  return text.startsWith('zxid') ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}

export function propertiesViewModel(
  reports: readonly PropertyReport[],
  eventLog: EventLog,
  names: NameLookup,
  reported?: string,
): PropertiesViewModel {
  const properties = reports.map(({ id, status, violation, reason }): PropertyViewModel => ({
    id,
    title: capitalized(propertyTitle(id)),
    statement: capitalized(`${PROPERTIES_BY_ID[id].statement}.`),
    exercisedBy: PROPERTIES_BY_ID[id].exercisedBy,
    status,
    reason: reason === undefined ? '' : capitalized(`${reason}.`),
    violation:
      violation === null
        ? null
        : { event: violation.event, at: violation.at, text: describeViolation(violation, names) },
  }));
  const light = summarizeInvariants(reports, reported);
  return {
    ...light,
    anomalies: light.first === null ? [] : networkAnomaliesUpTo(eventLog, light.first.event, names),
    properties,
  };
}
