/**
 * Compares two runs: their common prefix, the first differing event, both narrations from there on, and the current
 * differences.
 */

import type { TraceEvent } from '../../actions/trace-event.ts';
import { noZxid, zxidText } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { lastEventAtOrBefore, traceRowAt, type Trace, type TraceRow } from '../../ensemble/trace.ts';
import { currentServers, serverContextOf, serverView } from '../../ensemble/views.ts';
import { PROPERTIES } from '../../properties/catalog.ts';
import type { DifferingDecision } from '../../text/decisions/questions.ts';
import { readEpochFile } from '../../zookeeper/zab/epoch-file.ts';
import { stepOfEvent } from '../application/picture/step.ts';
import { applicationStage } from '../application/stage.ts';
import { peerRoleOf, processStateOf } from '../facts/processes.ts';
import { makeExpiryLookup } from '../facts/session-deadline.ts';
import { withoutSpareClients } from '../frame.ts';
import { liveViewModel } from '../live/view-model.ts';
import type { LogsRequest } from '../logs/view-model.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { committedUpTo } from '../record/commits.ts';
import type { EventLog, RunChecks } from '../record/event-log.ts';
import { stageViewModel, type StageViewModel } from '../stage/stage.ts';
import { znodeSubject } from '../stage/subject.ts';
import { narratedEventList } from '../timeline/event-list.ts';
import { eventRow, type EventRow } from '../timeline/event-row.ts';
import { firstConsequences, type DivergenceConsequence } from './consequences.ts';
import { compareCosts, type ComparedCosts } from './costs.ts';
import { describeDivergence, type DivergenceHeadline } from './headline.ts';
import { compareLog, type ComparedLog } from './logs.ts';

/** One of the compared runs: its whole history, and its state at the compared moment. */
export interface CompareSide {
  readonly trace: Trace;
  readonly eventLog: EventLog;
  readonly ensemble: Ensemble;
  /** The state after the run's latest event. The narration may mention servers that don't exist yet in `ensemble`. */
  readonly atHead: Ensemble;
  /** Virtual time of the next event after the head, in microseconds. */
  readonly nextAt: number;
  /** All violations of the run so far. */
  readonly violations: readonly ViolationRecord[];
  readonly checks: RunChecks;
  readonly eventAt: (id: number) => TraceEvent;
}

interface ViolationRecord {
  readonly id: string;
  readonly event: number;
}

/** A narration row that both runs share, or that only one has, in which case the other side is null. */
export interface NarrationPair {
  readonly mine: EventRow | null;
  readonly theirs: EventRow | null;
}

export interface FieldComparison {
  readonly server: string;
  readonly field: string;
  readonly mine: string;
  readonly theirs: string;
}

/** Facts about two runs that their traces do not contain. */
export interface RunRelationship {
  /** Number of leading events that are known to be equal. */
  readonly shared: number;
  readonly seeds: readonly [mine: string, theirs: string] | null;
  /**
   * First event in which the two runs decide differently; null if both follow the same rules, or if no difference is
   * known yet.
   */
  readonly decided: { readonly event: number; readonly answers: readonly DifferingDecision[] } | null;
}

/** Divergence of two runs and its consequences, independent of the cursor. */
export interface DivergenceViewModel {
  /** First difference in one sentence; null while the runs are equal. */
  readonly headline: DivergenceHeadline | null;
  readonly followed: readonly DivergenceConsequence[];
  /** First violation of each run; null for none. */
  readonly broken: { readonly mine: FirstViolation | null; readonly theirs: FirstViolation | null };
  /**
   * First event that differs, in full. A side is null if its run has ended, or lacks the action. `first` is null if no
   * event differs so far.
   */
  readonly first: { readonly event: number; readonly mine: EventRow | null; readonly theirs: EventRow | null } | null;
  readonly narration: readonly NarrationPair[];
  /** Set if the differences are left out, because they would give a sealed bug away. */
  readonly isSealed?: boolean;
}

export interface FirstViolation {
  readonly property: string;
  /** Guarantee that the property states. */
  readonly statement: string;
  readonly at: number;
  /** Name of the server or client where the violation was detected; '' for the network. */
  readonly who: string;
}

/** How the two runs were played. */
export interface ComparisonScope {
  /** Virtual time to which both runs are played. */
  readonly until: number;
  /** Virtual time that both have reached, if that's not far enough yet; otherwise null. */
  readonly behind: number | null;
  /** Whether each run took over the other's later actions; null if there are none. */
  readonly laterActions: 'copied' | 'kept' | null;
  /** Names of the later actions that each run took over from the other. */
  readonly borrowed: { readonly mine: readonly string[]; readonly theirs: readonly string[] };
}

/** Comparison at the cursor. Both runs are shown at the same virtual time. */
export interface CompareViewModel extends DivergenceViewModel, ComparisonScope {
  readonly events: { readonly mine: number; readonly theirs: number };
  readonly fields: readonly FieldComparison[];
  /** Null unless they were asked for. */
  readonly logs: Readonly<Record<'mine' | 'theirs', ComparedLog>> | null;
  /** The other run's ensemble diagram at the compared moment. */
  readonly stage: StageViewModel;
  /** This run's diagram, if it borrowed actions and so differs from the shown branch; otherwise null. */
  readonly myStage: StageViewModel | null;
  /** Null until both runs have been played far enough, or if no result card follows their divergence. */
  readonly costs: ComparedCosts | null;
}

/** Maximum number of narration rows per run after the first difference. */
const NARRATION_MAX = 120;

export function divergenceViewModel(
  mine: CompareSide,
  theirs: CompareSide,
  { shared, seeds, decided }: RunRelationship,
): DivergenceViewModel {
  const event = firstDifference(mine, theirs, shared);
  const myRows = narrationFrom(mine, event);
  const theirRows = narrationFrom(theirs, event);

  // Both lists must end at the same time, or the shorter one would seem to have stopped.
  const end = Math.min(myRows[NARRATION_MAX]?.at ?? Infinity, theirRows[NARRATION_MAX]?.at ?? Infinity);
  const listed = (rows: readonly EventRow[]): EventRow[] => rows.slice(0, NARRATION_MAX).filter(({ at }) => at <= end);
  const narration = alignNarrations(listed(myRows), listed(theirRows));
  const { answers, event: parted } = decided ?? { event, answers: [] };
  const difference =
    parted === null
      ? null
      : { event: parted, answers, seeds, mine: eventIn(mine, parted), theirs: eventIn(theirs, parted) };

  return {
    headline: difference === null ? null : describeDivergence(difference, mine.atHead),
    followed: firstConsequences(myRows, theirRows, (time) => lastEventAtOrBefore(mine.trace, time)),
    broken: { mine: firstViolationIn(mine), theirs: firstViolationIn(theirs) },
    first: event === null ? null : { event, mine: rowAt(mine, theirs, event), theirs: rowAt(theirs, mine, event) },
    narration,
  };
}

export function sealedDivergence(mine: CompareSide, theirs: CompareSide): DivergenceViewModel {
  const broken = { mine: firstViolationIn(mine), theirs: firstViolationIn(theirs) };
  return { headline: null, followed: [], broken, first: null, narration: [], isSealed: true };
}

/** `path` is the znode that the servers' cards show. A sealed comparison has no logs. */
export function compareViewModel(
  mine: CompareSide,
  theirs: CompareSide,
  difference: DivergenceViewModel,
  scope: ComparisonScope,
  path: string | null,
  request: LogsRequest | null,
): CompareViewModel {
  const logs = difference.isSealed === true ? null : request;
  const parted = difference.first?.event ?? 1;
  const servers = serverPairs(mine.ensemble, theirs.ensemble);
  return {
    ...difference,
    ...scope,
    // Until both runs have been played far enough, hide rows with an empty side: that run may still do something.
    followed: difference.followed.filter((row) => scope.behind === null || (row.mine !== '' && row.theirs !== '')),
    events: { mine: mine.ensemble.world.events, theirs: theirs.ensemble.world.events },
    fields: servers.flatMap((pair) => fieldPairs(mine.ensemble, theirs.ensemble, pair)),
    logs: logs && { mine: compareLog(mine, theirs, parted, logs), theirs: compareLog(theirs, mine, parted, logs) },
    costs:
      scope.behind === null && difference.first !== null ? compareCosts(mine, theirs, difference.first.event) : null,
    stage: stageViewModelAt(theirs.eventLog, theirs.ensemble, path),
    myStage: scope.borrowed.mine.length === 0 ? null : stageViewModelAt(mine.eventLog, mine.ensemble, path),
  };
}

/** Builds the view model of the ensemble diagram for one moment of a run. */
export function stageViewModelAt(eventLog: EventLog, ensemble: Ensemble, path: string | null = null): StageViewModel {
  const { events, now } = ensemble.world;
  const committed = committedUpTo(eventLog, events);
  const subject = path === null ? null : znodeSubject({ ensemble, eventLog, committed }, path);
  const wholeStage = stageViewModel(ensemble, committed, () => false, [], makeExpiryLookup(ensemble, eventLog));
  const stage = withoutSpareClients(wholeStage, liveViewModel(ensemble, eventLog, now));
  const step = stepOfEvent(eventLog, events, ensemble.world.record.node);
  return { ...stage, subject, application: applicationStage(ensemble, eventLog, now, step) };
}

function firstViolationIn({ violations, trace, atHead }: CompareSide): FirstViolation | null {
  const [first] = violations.toSorted((a, b) => a.event - b.event);
  if (first === undefined) return null;
  const { at = 0, node = -1 } = traceRowAt(trace, first.event) ?? {};
  return { property: first.id, statement: statementOf(first.id), at, who: atHead.world.nodes[node]?.name ?? '' };
}

function statementOf(property: string): string {
  return PROPERTIES.find(({ id }) => id === property)?.statement ?? property;
}

/**
 * Returns the first differing event after `from`. An event that only one run has counts only if the other run has
 * already passed its time.
 */
function firstDifference(
  { trace: mine, nextAt }: CompareSide,
  { trace: theirs, nextAt: theirNextAt }: CompareSide,
  from: number,
): number | null {
  const both = Math.min(mine.length, theirs.length);
  for (let id = from + 1; id <= both; id++) {
    const one = traceRowAt(mine, id);
    const other = traceRowAt(theirs, id);
    if (one !== null && other !== null && !isSame(one, other)) return id;
  }
  const next = traceRowAt(mine, both + 1) ?? traceRowAt(theirs, both + 1);
  return next === null || next.at >= (mine.length === both ? nextAt : theirNextAt) ? null : both + 1;
}

function isSame(one: TraceRow, other: TraceRow): boolean {
  return (
    one.at === other.at &&
    one.node === other.node &&
    one.thread === other.thread &&
    one.kind === other.kind &&
    one.zxid === other.zxid &&
    one.cause === other.cause
  );
}

/** Whatever happens to come next in one run is no counterpart of an action in the other. */
function rowAt(side: CompareSide, other: CompareSide, id: number): EventRow | null {
  const isAction = (each: CompareSide): boolean => eventIn(each, id)?.actor === 'input';
  const entry = side.eventLog.entries[countUpToEvent(side.eventLog.entries, id) - 1];
  const isNarrated = entry?.event === id && !entry.isRoutine;
  const event = isAction(other) && !isAction(side) && !isNarrated ? null : eventIn(side, id);
  return event === null ? null : eventRow(event, side.atHead, makeNameLookup(side.atHead));
}

function eventIn({ trace, eventAt }: CompareSide, id: number): TraceEvent | null {
  return id > trace.length ? null : eventAt(id);
}

function narrationFrom({ eventLog, atHead }: CompareSide, event: number | null): readonly EventRow[] {
  if (event === null) return [];
  const entries = eventLog.entries
    .slice(countUpToEvent(eventLog.entries, event - 1))
    .filter(({ isRoutine }) => !isRoutine);
  return narratedEventList({ ...eventLog, entries }, event, { first: 0, count: entries.length }, makeNameLookup(atHead))
    .rows;
}

/**
 * Aligns two narrations by their longest common subsequence. Common rows are paired; all others stand alone, the
 * earliest first.
 */
function alignNarrations(mine: readonly EventRow[], theirs: readonly EventRow[]): NarrationPair[] {
  const common = commonLengths(mine, theirs);
  const pairs: NarrationPair[] = [];
  let i = 0;
  let j = 0;
  while (i < mine.length || j < theirs.length) {
    const one = mine[i] ?? null;
    const other = theirs[j] ?? null;
    const gain = (common[i + 1]?.[j] ?? 0) - (common[i]?.[j + 1] ?? 0);
    if (one !== null && other !== null && rowSentence(one) === rowSentence(other)) {
      pairs.push({ mine: one, theirs: other });
      i += 1;
      j += 1;
    } else if (other === null || (one !== null && (gain === 0 ? one.at <= other.at : gain > 0))) {
      pairs.push({ mine: one, theirs: null });
      i += 1;
    } else {
      pairs.push({ mine: null, theirs: other });
      j += 1;
    }
  }

  return pairs;
}

function rowSentence({ subject, text }: EventRow): string {
  return `${subject} ${text}`;
}

/** Returns the table of common-subsequence lengths: entry [i][j] is for the rows from i and j on. */
function commonLengths(mine: readonly EventRow[], theirs: readonly EventRow[]): number[][] {
  const lengths = Array.from({ length: mine.length + 1 }, () => Array.from({ length: theirs.length + 1 }, () => 0));
  for (let i = mine.length - 1; i >= 0; i--) {
    for (let j = theirs.length - 1; j >= 0; j--) {
      const one = mine[i];
      const other = theirs[j];
      const row = lengths[i];
      if (one === undefined || other === undefined || row === undefined) continue;

      const isBoth = rowSentence(one) === rowSentence(other);
      row[j] = isBoth ? (lengths[i + 1]?.[j + 1] ?? 0) + 1 : Math.max(lengths[i + 1]?.[j] ?? 0, row[j + 1] ?? 0);
    }
  }
  return lengths;
}

/** Server name with its node in each run; null if that run has no such server. */
interface ServerPair {
  readonly name: string;
  readonly mine: number | null;
  readonly theirs: number | null;
}

function serverPairs(mine: Ensemble, theirs: Ensemble): ServerPair[] {
  const ours = currentServers(mine);
  const others = currentServers(theirs);
  const names = new Set([...ours, ...others].map(({ name }) => name));
  const nodeIn = (servers: readonly ServerHandle[], name: string): number | null =>
    servers.find((server) => server.name === name)?.node ?? null;
  return [...names].map((name) => ({ name, mine: nodeIn(ours, name), theirs: nodeIn(others, name) }));
}

function fieldPairs(mine: Ensemble, theirs: Ensemble, pair: ServerPair): FieldComparison[] {
  const one = fieldsOf(mine, pair.mine);
  const other = fieldsOf(theirs, pair.theirs);
  // If a server exists in only one run, the other has just a state field, so only that field is compared.
  return one.slice(0, other.length).flatMap(([field, value], i) => {
    const their = other[i]?.[1] ?? '';
    return value === their ? [] : [{ server: pair.name, field, mine: value, theirs: their }];
  });
}

function fieldsOf(ensemble: Ensemble, node: number | null): readonly (readonly [field: string, value: string])[] {
  if (node === null) return [['state', '–']];
  const view = serverView(ensemble, node);
  const process = processStateOf(ensemble.world, node);

  // A paused server keeps its state.
  const describe = (state: string): string => {
    if (process === 'paused') return `${state}, paused`;
    if (process !== 'running') return process;
    return peerRoleOf(ensemble.world, node) === 'starting' ? 'starting' : state;
  };

  const inMemory = (value: string): string => (view.power === 'up' ? value : '–');
  const epoch = (name: 'acceptedEpoch' | 'currentEpoch'): string =>
    String(view.power === 'up' ? view[name] : (readEpochFile(serverContextOf(ensemble, node), name) ?? '–'));

  return [
    ['state', describe(view.state)],
    ['zabState', describe(view.zabState)],
    ['acceptedEpoch', epoch('acceptedEpoch')],
    ['currentEpoch', epoch('currentEpoch')],
    ['lastProcessedZxid', inMemory(zxidText(view.lastProcessedZxid))],
    ['lastLoggedZxid', view.lastLoggedZxid === noZxid ? '–' : zxidText(view.lastLoggedZxid)],
    ['digest', inMemory(view.digest)],
  ];
}
