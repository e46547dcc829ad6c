/** What a run must remember to explain a missed measurement. Its size doesn't grow with the number of requests. */

import { notesOf } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import type { Expiry } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { roundLatency } from '../../measurements/latencies.ts';
import { openWaits, type Wait } from '../../measurements/outages.ts';
import { NO_WORKLOAD } from '../../measurements/requests.ts';
import type { RequestSample } from '../../measurements/samples.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import type { Moment } from '../line/record.ts';
import type { Span } from './critical-path.ts';
import { lengthOf } from './pieces.ts';

/** The requests that ended alike. */
export interface Failures {
  readonly outcome: RequestSample['outcome'];
  /** Null if the client's process died first. */
  readonly error: string | null;
  readonly count: number;
  readonly first: Moment & { readonly client: number; readonly call: number; readonly dueAt: number };
  readonly lastAt: number;
}

/** About a workload, or one of its commands. */
export interface SubjectRecord {
  /** The latest success with each rounded latency. As in the measurement, `untimed` counts only if `timed` is empty. */
  readonly timed: Map<number, Span>;
  readonly untimed: Map<number, Span>;
  /** By outcome and error. */
  readonly failures: Map<string, Failures>;
  longestWait: Span | null;
  /** The latest wait that never got its answer. */
  unfinishedWait: Span | null;
  readonly expiries: (Expiry & { readonly client: number })[];
  /** When its count of lost writes rose, and to which value. */
  readonly losses: (Moment & { readonly count: number; readonly leader: number })[];
  /** The highest rate that each client was given, by node; Infinity for one that sends as fast as it can. */
  readonly rates: Map<number, number>;
  /** How many requests each client without a rate keeps in flight. */
  readonly outstanding: Map<number, number>;
}

export interface MeasurementRecord {
  readonly subjects: Map<string, SubjectRecord>;
  /** The longest wait that each `measure` has timed. One that timed out counts as longer than any other. */
  readonly waits: Map<string, Span>;
  enteredAt: number;
  /** The last event in which the script didn't just move on. It's what ended a wait. */
  lastEvent: number;
}

export function makeMeasurementRecord(): MeasurementRecord {
  return { subjects: new Map(), waits: new Map(), enteredAt: 0, lastEvent: 0 };
}

export function subjectOf({ subjects }: MeasurementRecord, name: string): SubjectRecord {
  const subject = subjects.get(name) ?? {
    timed: new Map(),
    untimed: new Map(),
    failures: new Map(),
    longestWait: null,
    unfinishedWait: null,
    expiries: [],
    losses: [],
    rates: new Map(),
    outstanding: new Map(),
  };
  subjects.set(name, subject);
  return subject;
}

/** `state` must follow every call. */
export function recordMeasurementEvent(record: MeasurementRecord, state: MeasurementState, ensemble: Ensemble): void {
  const { id: event, at, node, actor, notes } = ensemble.world.record;
  if (actor !== 'driver' || notes.some(({ type }) => type === 'acted')) record.lastEvent = event;
  if (notes.length === 0) return;

  recordNotes(record, state, ensemble);
  for (const change of state.changes ?? []) {
    if (change.type === 'waited') keepLongestWait(record, change.wait, event);
    if (change.type !== 'ended' || change.request.workload === NO_WORKLOAD) continue;

    const { workload, command, client } = change.request;
    const tally = state.workloads.get(workload);
    const isMeasured = at >= (tally?.clients.get(client)?.from ?? 0);
    for (const name of command === null ? [workload] : [workload, command]) {
      recordRequest(
        subjectOf(record, name),
        change.request,
        { event, at },
        { isMeasured, isScripted: tally?.isScripted === true },
      );
    }
  }

  for (const { name, expired, outcomes, clients } of state.workloads.values()) {
    const { expiries, losses } = subjectOf(record, name);
    if (expired > expiries.length) {
      expiries.push(...listNewExpiries(ensemble, clients).slice(0, expired - expiries.length));
    }
    if (outcomes.lost > (losses.at(-1)?.count ?? 0)) {
      losses.push({ event, at, count: outcomes.lost, leader: state.newestLeader?.node ?? node });
    }
  }
}

/** Adds the waits that are still going on. */
export function finishMeasurementRecord(
  record: MeasurementRecord,
  state: MeasurementState,
  ensemble: Ensemble,
  now: number,
): void {
  for (const tally of state.workloads.values()) {
    for (const wait of openWaits(state, tally, ensemble, now)) keepLongestWait(record, wait, null);
  }
  if (state.openWait !== null) keepMeasuredWait(record, state.openWait.name, now, null);
}

function recordNotes(record: MeasurementRecord, { measuredLines }: MeasurementState, { world }: Ensemble): void {
  for (const note of notesOf(world.record)) {
    const name = note.type === 'script' ? (measuredLines[note.line] ?? null) : null;
    if (note.type === 'script' && name !== null) {
      if (note.what === 'entered') record.enteredAt = world.record.at;
      else keepMeasuredWait(record, name, world.record.at, note.what === 'reached' ? record.lastEvent : null);
    } else if (note.type === 'acted' && note.applied && note.action.type === 'workload') {
      const { name: workload, nodes, rate } = note.action;
      const { rates, outstanding } = subjectOf(record, workload);
      for (const node of nodes) {
        rates.set(node, Math.max(rates.get(node) ?? 0, rate ?? Infinity));
        if (rate === null) outstanding.set(node, Math.max(outstanding.get(node) ?? 0, note.action.outstanding));
      }
    }
  }
}

/** The sessions of these clients that expired in the latest event. */
function listNewExpiries({ world }: Ensemble, clients: ReadonlyMap<number, unknown>): SubjectRecord['expiries'] {
  const latest = sessionRecordOf(world).expiries.filter(({ event }) => event === world.record.id);
  return latest.flatMap(({ client, ...expiry }) =>
    client !== null && clients.has(client) ? { ...expiry, client } : [],
  );
}

function keepMeasuredWait(
  { waits, enteredAt }: MeasurementRecord,
  name: string,
  to: number,
  endEvent: number | null,
): void {
  const span = { from: enteredAt, to, endEvent, client: null, request: null };
  const known = waits.get(name) ?? span;
  const isAlike = (known.endEvent === null) === (endEvent === null);
  waits.set(name, (isAlike ? lengthOf(span) > lengthOf(known) : endEvent === null) ? span : known);
}

function keepLongestWait(
  record: MeasurementRecord,
  { workload, node, from, to, isUnfinished }: Wait,
  event: number | null,
): void {
  const subject = subjectOf(record, workload);
  const span = { from, to, endEvent: isUnfinished ? null : event, client: node, request: null };
  if (isUnfinished) subject.unfinishedWait = span;
  if (subject.longestWait === null || lengthOf(span) > lengthOf(subject.longestWait)) subject.longestWait = span;
}

function recordRequest(
  { timed, untimed, failures }: SubjectRecord,
  { outcome, error, client, call, dueAt, isTimed, isSequence, event, zxid }: RequestSample,
  end: Moment,
  { isMeasured, isScripted }: { readonly isMeasured: boolean; readonly isScripted: boolean },
): void {
  if (outcome === 'confirmed') {
    const span = {
      from: dueAt,
      to: end.at,
      endEvent: end.event,
      client,
      request: isSequence || !isScripted ? null : { event, zxid },
    };
    if (isMeasured) (isTimed ? timed : untimed).set(roundLatency(end.at - dueAt), span);
    return;
  }
  const key = `${outcome} ${error}`;
  const { count = 0, first = { ...end, client, call, dueAt } } = failures.get(key) ?? {};
  failures.set(key, { outcome, error, count: count + 1, first, lastAt: end.at });
}
