/** Conditions on what programs report, such as `1 of master report role active`. */

import { isUp, resolveServerRefs, type NameBindings } from '../../actions/server-ref.ts';
import type { ClientHandle, Ensemble } from '../../ensemble/ensemble.ts';
import { reportAt } from '../../ensemble/with-program.ts';
import { reportedValue } from '../../programs/state.ts';
import type { Condition } from '../../scenario/condition.ts';

type ReportCondition = Extract<Condition, { readonly is: 'reports' }>;

const LISTED_CLIENTS_MAX = 10;

export function reportHolds(ensemble: Ensemble, condition: ReportCondition, bindings: NameBindings): boolean {
  const clients = findClients(ensemble, condition, bindings);
  const { length } = clients.filter(({ node }) =>
    matches(condition, reportedValue(reportAt(ensemble.world, node), condition.name)),
  );
  const { count } = condition;
  return count === null ? length > 0 && length === clients.length : length >= count.min && length <= count.max;
}

export function describeReports(ensemble: Ensemble, condition: ReportCondition, bindings: NameBindings): string {
  const clients = findClients(ensemble, condition, bindings);
  const listed = clients.slice(0, LISTED_CLIENTS_MAX).map((client) => describeClient(ensemble, client, condition.name));
  if (clients.length > listed.length) listed.push(`and ${clients.length - listed.length} more`);
  return listed.join('; ') || 'no client matches';
}

function describeClient(ensemble: Ensemble, { name, node }: ClientHandle, key: string): string {
  if (!isUp(ensemble, node)) return `${name} is down`;
  const report = reportAt(ensemble.world, node);
  const value = reportedValue(report, key);
  if (value !== undefined) return `${name} reports ${key} ${value}`;
  return report.length === 0
    ? `${name} reports nothing`
    : `${name} reports no ${key}, only ${report.map(([each]) => each).join(', ')}`;
}

function findClients(ensemble: Ensemble, { nodes }: ReportCondition, bindings: NameBindings): ClientHandle[] {
  const named = new Set(resolveServerRefs(ensemble, nodes, bindings, 'all'));
  return ensemble.clients.filter(({ node }) => named.has(node));
}

function matches({ than, value }: ReportCondition, reported: string | undefined): boolean {
  if (than === null) return reported === value;
  const number = reportedNumber(reported) ?? NaN;
  return than === 'above' ? number > Number(value) : number < Number(value);
}

export function reportedNumber(text: string | undefined): number | null {
  return text === undefined || text.trim() === '' || Number.isNaN(Number(text)) ? null : Number(text);
}
