/** The Clients view of the Metrics tab, and its files. It covers the whole branch, wherever the cursor is. */
import { timeReached } from '../../../src/simulation/result.ts';
import { makeNameLookup } from '../../../src/ensemble/names.ts';
import { linearTicks } from '../../../src/experiment/plot/axis.ts';
import type { LatencyData, PlottedRequest } from '../../../src/experiment/plot/latency-data.ts';
import { layOutLatencies, type RequestMark } from '../../../src/experiment/plot/latency-plot.ts';
import type { Plot } from '../../../src/experiment/plot/shapes.ts';
import { formatSvg } from '../../../src/experiment/plot/svg.ts';
import { formatCsvRows } from '../../../src/base/csv.ts';
import { operationText } from '../../../src/text/narration/operations.ts';
import {
  computeRates,
  listWaits,
  reportRequests,
  statusOf,
  type RequestReport,
} from '../../../src/view/live/request-totals.ts';
import { latencyOf, type RequestRecord } from '../../../src/view/live/requests.ts';
import { countEntriesUpTo, type EventLog } from '../../../src/view/record/event-log.ts';
import { listFaultSpans, listPlottedFaults } from '../../../src/view/record/fault-spans.ts';
import { REQUEST_METRICS_TEXT, summarizeRequests, type RequestKind } from '../../text/metrics.ts';
import { activeBranch, headEnsemble, type Session } from '../session.ts';

export interface RequestFilter {
  /** A client's node; null for all. */
  readonly client: number | null;
  /** Null picks the writes, unless nearly all requests are reads. */
  readonly kind: RequestKind | null;
}

export interface RequestPlotOptions extends RequestFilter {
  readonly width: number;
  readonly height: number;
}

export interface RequestMetrics {
  readonly kind: RequestKind;
  readonly plot: Plot<RequestMark>;
  readonly report: RequestReport;
}

/** Minimum plot height, in pixels, at which request rates are drawn as well as latencies. */
const RATES_HEIGHT_MIN = 280;
const FILE_SIZE = { width: 1000, height: 440 };

export function requestMetrics(session: Session, { width, height, ...filter }: RequestPlotOptions): RequestMetrics {
  const { kind, data, report } = collect(session, filter);
  const options = {
    width,
    height,
    cell: 4,
    radius: 2.6,
    hasLegend: false,
    title: REQUEST_METRICS_TEXT.title(kind),
    cursor: session.time,
  };
  return { kind, report, plot: layOutLatencies(height < RATES_HEIGHT_MIN ? { ...data, rates: null } : data, options) };
}

export function formatRequestsFile(session: Session, format: 'svg' | 'csv', filter: RequestFilter): string {
  const { kind, records, data, report } = collect(session, filter);
  const { run, eventLog } = activeBranch(session);
  if (format === 'csv') {
    const rows = data.requests.map(({ client, dueAt, latencyUs, outcome, event }, i) => {
      const { operation = '', error = null } = findDetails(eventLog, event, records[i]) ?? {};
      return [client, operation, String(dueAt / 1000), String(latencyUs / 1000), outcome, error ?? '', String(event)];
    });
    return formatCsvRows([REQUEST_METRICS_TEXT.columns, ...rows]);
  }

  const client = filter.client === null ? null : makeNameLookup(headEnsemble(session)).node(filter.client);
  const note = REQUEST_METRICS_TEXT.fileNote(run.seed, client);
  return formatSvg({
    title: run.scenario.document.name ?? '',
    notes: [summarizeRequests(report, kind).join('')],
    panels: [{ title: REQUEST_METRICS_TEXT.title(kind), note, plot: layOutLatencies(data, FILE_SIZE) }],
  });
}

/** What a request asked for and how it ended; null if it's still waiting, or got no answer of its own. */
export function describeRequest(
  session: Session,
  { event, dueAt }: Pick<PlottedRequest, 'event' | 'dueAt'>,
): RequestDetails | null {
  const { eventLog } = activeBranch(session);
  const request = eventLog.live.requests.requests.findLast((each) => each.dueAt === dueAt && each.end?.event === event);
  return findDetails(eventLog, event, request);
}

interface RequestDetails {
  readonly operation: string;
  readonly error: string | null;
}

function findDetails(eventLog: EventLog, event: number, request: RequestRecord | undefined): RequestDetails | null {
  const entry = eventLog.entries[countEntriesUpTo(eventLog, event) - 1];
  const reply = (entry?.event === event ? entry.notes : [])
    .filter((note) => note.type === 'client-returned' || note.type === 'client-sequence-done')
    .findLast(({ call }) => call === request?.call);
  if (reply === undefined) return null;

  const error = request?.end?.error ?? null;
  return {
    operation: operationText('command' in reply ? reply.command : reply.operation),
    error: error === 'OK' ? null : error,
  };
}

interface CollectedRequests {
  readonly kind: RequestKind;
  readonly records: readonly RequestRecord[];
  readonly data: LatencyData;
  readonly report: RequestReport;
}

function collect(session: Session, filter: RequestFilter): CollectedRequests {
  const { eventLog, simulation } = activeBranch(session);
  const now = Math.max(timeReached(simulation), session.time);
  const names = makeNameLookup(simulation.ensemble);
  const own = eventLog.live.requests.requests.filter(({ node }) => filter.client === null || node === filter.client);
  const writes = own.filter(({ isWrite }) => isWrite);
  const kind = filter.kind ?? (10 * writes.length < own.length ? 'read' : 'write');
  const records = kind === 'write' ? writes : own.filter(({ isWrite }) => !isWrite);
  const faults = listFaultSpans(eventLog.faultSnapshots, now);
  const data: LatencyData = {
    from: 0,
    // The axis grows in steps, so that the marks hold still during playback.
    to: linearTicks('us', now, 12).at(-1)?.value ?? now,
    requests: records.map((request) => ({
      client: names.node(request.node),
      outcome: statusOf(request),
      dueAt: request.dueAt,
      latencyUs: latencyOf(request, now),
      event: request.end?.event ?? request.event,
      error: null,
    })),
    faults: listPlottedFaults(eventLog.faultSnapshots, now),
    leaders: simulation.monitor.measurements.leaders.slice(1).map(({ at, node }) => ({ at, name: names.node(node) })),
    rates: computeRates(records, now),
  };

  const waits = listWaits(records, eventLog.live.requests, simulation.monitor.measurements, simulation.ensemble, now);
  return { kind, records, data, report: reportRequests(records, waits, faults, now) };
}
