/** Text of the Metrics tab. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { STUCK_US } from '../../src/measurements/outages.ts';
import { formatAmount, formatMeasurement, listErrors, withNotes } from '../../src/text/measurements.ts';
import type { RequestReport, RequestTotals } from '../../src/view/live/request-totals.ts';
import type { MetricName } from '../../src/view/record/metrics.ts';
import type { ServerViewModel } from '../../src/view/stage/nodes.ts';
import { shortTimeText, timeSpanText } from '../../src/text/time.ts';
import type { SessionExpiryMark } from '../../src/view/record/lanes.ts';

export const METRICS_PANE_TEXT = {
  title: 'Metrics over time',
  view: 'Metrics of',
  views: { clients: 'Clients', servers: 'Servers' },
  chart: 'Click to jump to this time',
  nothing: 'No server has started yet.',
  none: '–',
  clients: 'Client connections, lock holders, and leaders',
  leads: 'Leader',
  holds: (lock: string): string => `Lock ${lock}`,
  now: (serving: number, servers: number): string => `${serving} of ${servers} serving`,
  more: (clients: number): string => `${clients} more clients`,
  expired: (client: string, at: string): string => `${client}'s session expires at ${at}`,
  span: (who: string, from: string, to: string): string => `${who}, from ${from} to ${to}`,
  most: (max: string) => `Peak: ${max}`,
} as const;

/** Says that several servers claim to lead, and which of them the others have deposed; '' for one leader or none. */
export function multipleLeadersText(
  servers: readonly Pick<ServerViewModel, 'name' | 'role' | 'serving' | 'epoch'>[],
): string {
  const leaders = servers.filter(({ role, serving }) => role === 'leading' && serving);
  const newest = Math.max(...leaders.map(({ epoch }) => epoch));
  const deposed = leaders.flatMap(({ name, epoch }) => (epoch < newest ? [name] : []));
  if (deposed.length === 0) return '';
  return `${leaders.length === 2 ? 'Two' : leaders.length} servers think they're the leader, so clients of ${deposed.join(' and ')} may get stale reads.`;
}

export const METRIC_TEXT: Readonly<Record<MetricName, { readonly title: string; readonly unit: string }>> = {
  serving: { title: 'Servers serving', unit: '' },
  requests: { title: 'Requests', unit: '/s' },
  latency: { title: 'Latency', unit: ' ms' },
  outstanding: { title: 'Outstanding requests', unit: '' },
  fsync: { title: 'Slowest fsync', unit: ' ms' },
  connections: { title: 'Connections', unit: '' },
  watches: { title: 'Watches', unit: '' },
  nodes: { title: 'Znodes', unit: '' },
};

/** Formats a value, with one decimal if it is small. */
export function formatMetricValue(name: MetricName, value: number | null): string {
  if (value === null) return METRICS_PANE_TEXT.none;
  const rounded = value < 10 ? Math.round(value * 10) / 10 : Math.round(value);
  return `${rounded.toLocaleString('en')}${METRIC_TEXT[name].unit}`;
}

export type RequestKind = 'write' | 'read';

const OUTCOME_NAMES = {
  confirmed: 'Confirmed',
  failed: 'Failed',
  unknown: 'Unknown',
  lost: 'Lost',
  waiting: 'Waiting',
} as const;
const KIND_NAMES = { write: 'Writes', read: 'Reads' } as const;

export const REQUEST_METRICS_TEXT = {
  title: (kind: RequestKind): string => `Latency of each ${kind}`,
  marks: 'Requests. Use the arrow keys to move among them',
  none: (kind: RequestKind): string => `No ${kind}s yet. Click a client to make one.`,
  filter: 'Requests to show',
  allClients: 'All clients',
  kinds: KIND_NAMES,
  outcomes: OUTCOME_NAMES,
  durations: { p50: 'p50', p99: 'p99', outageUs: 'Outage' },
  result: (outcome: keyof typeof OUTCOME_NAMES, us: number): string =>
    `${OUTCOME_NAMES[outcome]} ${outcome === 'waiting' ? 'for' : outcome === 'lost' ? 'later, but confirmed after' : 'after'} ${latencyCell(us)}`,
  called: 'called',
  began: (kind: RequestKind): string => `began a ${kind}`,
  at: (us: number): string => `at ${latencyCell(us)}.`,
  jump: 'Click to jump to this request.',
  during: (kind: RequestKind): string => `${KIND_NAMES[kind]} during`,
  noFault: 'No fault',
  wholeRun: 'Whole run',
  period: (from: number, to: number): string =>
    `${[from, to].map((us) => Number((us / 1e6).toFixed(to < 10e6 ? 2 : 1))).join('–')} s`,
  method: (kind: RequestKind): string =>
    `An outage is the longest that one client waited for an answer, even if others were served meanwhile. Percentiles count successful ${kind}s only, after a client first connects.`,
  earlier: (faults: number): string => `The table leaves out ${pluralize(faults, 'earlier fault')}.`,
  columns: ['client', 'request', 'made at (ms)', 'latency (ms)', 'outcome', 'error', 'event'],
  fileNote: (seed: string, client: string | null): string =>
    `${client ?? 'All clients'}, seed ${seed}. Each mark is a request, at the time it was made. Faults are shaded.`,
} as const;

export function latencyCell(us: number | null): string {
  return us === null ? METRICS_PANE_TEXT.none : formatAmount('us', us);
}

export function formatOutage({ outageUs: value, isOutageOpen }: RequestTotals): string {
  if (value === null) return METRICS_PANE_TEXT.none;
  return formatMeasurement({ unit: 'us', kind: 'outage', value, ...(isOutageOpen && { atLeast: value }) });
}

/** Sums up the run, with lost writes first. The middle part is its main figure. */
export function summarizeRequests(
  { whole, canDetectLoss }: RequestReport,
  kind: RequestKind,
): [string, string, string] {
  const { confirmed, failed, unknown, lost, waiting, outageUs } = whole;
  if (outageUs === null) return [`There were no ${kind}s.`, '', ''];

  const total = pluralize(confirmed + failed + unknown + lost + waiting, kind);
  const errors = failed + unknown;
  const names = listErrors([whole]);
  if (confirmed + lost === 0 && errors > 0 && !whole.isUnfinished) {
    return [`${withNotes(`None of ${total} succeeded`, names)}.`, '', ''];
  }

  const loss = lost > 0 ? `${pluralize(lost, 'confirmed write was', 'confirmed writes were')} lost. ` : '';
  const sentences = [
    `${withNotes(`${errors === 0 ? 'None' : formatCount(errors)} of ${total} ended in an error`, names)}.`,
    ...(lost === 0 && kind === 'write' && canDetectLoss && !whole.isUnfinished ? ['No confirmed write was lost.'] : []),
  ];

  // A short wait is only latency.
  const isOutage = errors > 0 || whole.isUnfinished || outageUs >= STUCK_US;
  return [
    `${loss}The longest ${isOutage ? 'outage' : 'wait'} for a client was `,
    formatOutage(whole),
    `. ${sentences.join(' ')}`,
  ];
}

export function lostSessionText(client: string, { at, lock, news }: SessionExpiryMark): string {
  const loss = `${client} lost ${lock === null ? 'its session' : `the lock ${lock}`} at ${shortTimeText(at)}`;
  if (news.kind !== 'heard') return news.kind === 'dead' ? `${loss}.` : `${loss} and doesn't know yet.`;
  return news.afterUs === 0
    ? `${loss}, after giving the session up.`
    : `${loss} and found out ${timeSpanText(news.afterUs)} later.`;
}
