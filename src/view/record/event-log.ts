/**
 * Everything that the web UI remembers about a run's past, extended event by event. The panes derive their view models
 * from it.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { ActionOfType } from '../../actions/verb.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Trace } from '../../ensemble/trace.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import type { Checker } from '../../properties/checker.ts';
import { filterBriefNotes, isBookkeeping } from '../../text/narration/event-lines.ts';
import { narratedNotes } from '../../text/narration/narrate.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { hasApplication, hasPrograms } from '../application/history.ts';
import { exchangesUpTo, recordExchanges, type ExchangeHistory } from '../application/picture/exchanges.ts';
import { isDelivery } from '../application/story/process-acts.ts';
import {
  connectionHistoryUpTo,
  makeConnectionHistory,
  recordConnections,
  type ConnectionHistory,
} from '../causes/connection-history.ts';
import { recordConnectivity, type CauseEvidence } from '../causes/evidence.ts';
import { makeProcessHistory, processHistoryUpTo, recordProcesses, type ProcessHistory } from '../facts/processes.ts';
import { recordExpiry, type Expiry } from '../facts/session-ends.ts';
import { recordKeyEventStep } from '../live/event-steps.ts';
import { isLastEvent } from '../live/fault-results.ts';
import {
  liveHistoryUpTo,
  makeLiveHistory,
  recordLiveHistory,
  recordPlayback,
  type LiveHistory,
} from '../live/history.ts';
import { recordHoldup } from '../live/holdup.ts';
import { isLoopEvent } from '../live/loops.ts';
import { isOffCourse } from '../live/steps.ts';
import { recordTakeoverCause } from '../live/takeover-cause.ts';
import { isLeftoverNote } from '../live/takeover.ts';
import {
  addEventToDiagram,
  makeSpaceTimeDiagram,
  spaceTimeUpTo,
  type SpaceTimeDiagram,
} from '../space-time/recorder.ts';
import { isFaultNote } from '../timeline/event-row.ts';
import { countUpToEvent, entriesUpTo } from './binary-search.ts';
import { commitRecordUpTo, makeCommitRecord, recordCommits, type CommitRecord } from './commits.ts';
import { addKeyEventToRows, addTrafficToRows, eventRowsUpTo, isRoutineNote, type EventRows } from './event-rows.ts';
import { recordHighlights, type LessonHighlight } from './highlights.ts';
import { laneHistoryUpTo, makeLaneHistory, recordLaneHistory, type LaneHistory } from './lane-history.ts';
import { logHistoryUpTo, makeLogHistory, recordLogHistory, type LogHistory } from './log-history.ts';
import { metricsUpTo, makeMetricSeries, recordMetrics, type MetricSeries } from './metrics.ts';
import { findRequestedSession, indexContact, type ContactsBySession } from './session-contacts.ts';
import { recordTranscript, transcriptUpTo, type Transcript } from './transcript.ts';
import { recordVotes, type VoteEvent } from './votes.ts';

export interface EventLogEntry {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly notes: readonly EventNote[];
  /** Transaction that the event commits; null for none. */
  readonly txn: Txn | null;
  /** Whether all of its notes are about background traffic or routine packet loss. */
  readonly isRoutine: boolean;
}

/** An entry that's important enough for the short event list, because it has more than bookkeeping or routine notes. */
export interface KeyEvent extends EventLogEntry {
  readonly isStartup: boolean;
}

export interface EventLog extends CauseEvidence {
  readonly entries: EventLogEntry[];
  readonly keyEvents: KeyEvent[];
  readonly rows: EventRows;
  /** The node of the simulated client that each session belongs to. */
  readonly sessionOwners: Map<string, number>;
  /** When each of those was recorded, so that a branch doesn't know the sessions of its parent's future. */
  readonly sessionClaims: { readonly event: number; readonly session: string; readonly node: number }[];
  /** The first fault that came from outside the script; Infinity for none. */
  firstManualFault: number;
  readonly processes: ProcessHistory;
  readonly expiries: Expiry[];
  readonly connections: ConnectionHistory;
  readonly contactsBySession: ContactsBySession;
  readonly lanes: LaneHistory;
  readonly live: LiveHistory;
  readonly diagram: SpaceTimeDiagram;
  readonly logs: LogHistory;
  readonly figures: MetricSeries;
  readonly transcript: Transcript;
  readonly votes: VoteEvent[];
  readonly highlights: LessonHighlight[];
  /** The clients' commands. Their own notes don't record the options that only change the console's output. */
  readonly invocations: Invocation[];
  readonly reconfigResults: ReconfigResult[];
  readonly commits: CommitRecord;
  /** Empty in a run without an application. */
  readonly exchanges: ExchangeHistory;
  /** Last event recorded. Events replayed up to here are ignored. */
  upTo: number;
}

interface ReconfigResult {
  readonly event: number;
  readonly error: ErrorCode;
}

interface Invocation {
  readonly event: number;
  readonly at: number;
  readonly action: ActionOfType<'invoke'>;
  readonly isByHand: boolean;
}

export function makeEventLog(): EventLog {
  const processes = makeProcessHistory();
  return {
    entries: [],
    keyEvents: [],
    rows: { starts: [], traffic: [] },
    sessionOwners: new Map(),
    sessionClaims: [],
    firstManualFault: Infinity,
    processes,
    expiries: [],
    connections: makeConnectionHistory(),
    contactsBySession: new Map(),
    lanes: makeLaneHistory(),
    live: makeLiveHistory(),
    diagram: makeSpaceTimeDiagram(processes.all),
    logs: makeLogHistory(),
    figures: makeMetricSeries(),
    faultSnapshots: [],
    hearings: [],
    disconnects: [],
    details: [],
    catches: [],
    timeouts: [],
    transcript: [],
    votes: [],
    highlights: [],
    invocations: [],
    reconfigResults: [],
    commits: makeCommitRecord(),
    exchanges: new Map(),
    upTo: 0,
  };
}

/** Returns a copy of the record up to event `id`, as the past of a new branch. */
export function eventLogUpTo(eventLog: EventLog, id: number): EventLog {
  const sessionClaims = entriesUpTo(eventLog.sessionClaims, id);
  const processes = processHistoryUpTo(eventLog.processes, id);
  const hearings = entriesUpTo(eventLog.hearings, id);
  return {
    entries: entriesUpTo(eventLog.entries, id),
    keyEvents: entriesUpTo(eventLog.keyEvents, id),
    rows: eventRowsUpTo(eventLog.rows, id),
    sessionOwners: new Map(sessionClaims.map(({ session, node }) => [session, node])),
    sessionClaims,
    firstManualFault: eventLog.firstManualFault <= id ? eventLog.firstManualFault : Infinity,
    processes,
    expiries: entriesUpTo(eventLog.expiries, id),
    connections: connectionHistoryUpTo(eventLog.connections, id),
    lanes: laneHistoryUpTo(eventLog.lanes, id),
    live: liveHistoryUpTo(eventLog.live, id),
    diagram: spaceTimeUpTo(eventLog.diagram, id, processes.all),
    logs: logHistoryUpTo(eventLog.logs, id),
    figures: metricsUpTo(eventLog.figures, id),
    faultSnapshots: entriesUpTo(eventLog.faultSnapshots, id),
    hearings,
    contactsBySession: hearings.reduce(indexContact, new Map()),
    disconnects: entriesUpTo(eventLog.disconnects, id),
    details: entriesUpTo(eventLog.details, id),
    catches: entriesUpTo(eventLog.catches, id),
    timeouts: entriesUpTo(eventLog.timeouts, id),
    transcript: transcriptUpTo(eventLog.transcript, id),
    votes: entriesUpTo(eventLog.votes, id),
    highlights: entriesUpTo(eventLog.highlights, id),
    invocations: entriesUpTo(eventLog.invocations, id),
    reconfigResults: entriesUpTo(eventLog.reconfigResults, id),
    commits: commitRecordUpTo(eventLog.commits, id),
    exchanges: exchangesUpTo(eventLog.exchanges, id),
    upTo: id,
  };
}

export interface RunChecks {
  readonly measurements: MeasurementState;
  readonly checker: Checker;
}

/** Records the latest event, which the measurements, the checker, and the trace have already seen. */
export function logEvent(
  eventLog: EventLog,
  ensemble: Ensemble,
  { measurements, checker }: RunChecks,
  trace: Trace,
): void {
  const { record } = ensemble.world;
  addEventToDiagram(eventLog.diagram, ensemble);
  recordLogHistory(eventLog.logs, ensemble);
  if (record.id <= eventLog.upTo) return;

  eventLog.upTo = record.id;
  recordTranscript(eventLog.transcript, ensemble);
  recordConnectivity(eventLog, ensemble);
  recordHoldup(eventLog.live.faults.holdups, ensemble, eventLog);
  recordConnections(eventLog.connections, ensemble);
  const contact = eventLog.hearings.at(-1);
  if (contact?.event === record.id) indexContact(eventLog.contactsBySession, contact);
  const requested = findRequestedSession(ensemble);
  if (requested !== null) claimSession(eventLog, requested.session, requested.node);
  recordMetrics(eventLog.figures, ensemble);
  if (record.notes.length === 0 && !record.isExit && !isLastEvent(ensemble)) {
    const mayHaveStep = record.effect?.type === 'send' || (isDelivery(record.input) && hasPrograms(ensemble));
    if (mayHaveStep || eventLog.live.unsettled.size > 0) recordPlayback(eventLog, ensemble);
    return;
  }

  recordVotes(eventLog.votes, ensemble);
  recordProcesses(eventLog.processes, ensemble);
  recordExpiry(eventLog, ensemble.world);
  recordLaneHistory(eventLog.lanes, ensemble);
  const ended = recordLiveHistory(eventLog, ensemble, { measurements, checker });
  recordTakeoverCause(eventLog.live.steps, { ensemble, evidence: eventLog, trace });
  if (hasApplication(ensemble, eventLog.live.application)) recordExchanges(eventLog.exchanges, ensemble);
  recordHighlights(eventLog.highlights, ensemble);
  const [committed] = recordCommits(eventLog.commits, ensemble);
  const said = notesOf(record);
  for (const note of said) {
    if (note.type === 'acted' && note.action.type === 'invoke') {
      eventLog.invocations.push({
        event: record.id,
        at: record.at,
        action: note.action,
        isByHand: record.actor === 'input',
      });
    }
  }

  if (record.actor === 'input' && said.some(isFaultNote)) {
    eventLog.firstManualFault = Math.min(eventLog.firstManualFault, record.id);
  }

  // A script wasn't written for the faults that a user adds, so its leftover lines aren't reported as failures.
  const told = narratedNotes(ensemble, 'story').filter((note) => !isLeftoverNote(eventLog.live, ensemble, note));
  const notes = told.filter(({ type }) =>
    type === 'said' ? !isOffCourse(eventLog.live.steps) : type !== 'script' || record.id < eventLog.firstManualFault,
  );
  if (notes.length === 0) return addTrafficToRows(eventLog.rows, [], ended, ensemble);

  const txn = notes.some(({ type }) => type === 'committed') ? (committed?.txn ?? null) : null;
  const routine = notes.filter((note) => isRoutineNote(measurements.background, note));
  const entry = {
    event: record.id,
    at: record.at,
    node: record.node,
    notes,
    txn,
    isRoutine: routine.length === notes.length,
  };

  eventLog.entries.push(entry);
  recordKeyEvent(eventLog, { ...entry, notes: notes.filter((note) => !routine.includes(note)) }, ensemble, trace);
  addTrafficToRows(eventLog.rows, routine, ended, ensemble);
  for (const note of notes) {
    if (note.type === 'client-session') claimSession(eventLog, note.session, record.node);
    if (note.type === 'client-returned' && note.operation.op === 'reconfig') {
      eventLog.reconfigResults.push({ event: record.id, error: note.error });
    }
  }
}

function claimSession({ sessionOwners, sessionClaims, upTo }: EventLog, session: string, node: number): void {
  sessionOwners.set(session, node);
  sessionClaims.push({ event: upTo, session, node });
}

function recordKeyEvent(eventLog: EventLog, entry: EventLogEntry, ensemble: Ensemble, trace: Trace): void {
  const { keyEvents, rows, live } = eventLog;
  const notes = filterBriefNotes(ensemble, entry.notes).filter((note) => !isRoutineReport(note));
  if (
    notes.every(isBookkeeping) ||
    (isLoopEvent(live, ensemble) && !notes.some(({ type }) => type === 'established'))
  ) {
    return;
  }

  const isStartup = ensemble.world.record.input?.type === 'boot';
  const keyEvent = { ...entry, notes, isStartup };
  keyEvents.push(keyEvent);
  addKeyEventToRows(rows, keyEvent, ensemble);
  recordKeyEventStep(eventLog, ensemble, keyEvent, trace);
}

/** Counters and other values are on the process's card. */
function isRoutineReport(note: EventNote): boolean {
  return note.type === 'program-reported' && note.values.every(([name]) => name !== 'role');
}

/** Returns the number of entries up to event `id`. */
export function countEntriesUpTo({ entries }: Pick<EventLog, 'entries'>, id: number): number {
  return countUpToEvent(entries, id);
}
