/** The steps that come from the event log: faults, and the important key events that no other step tells. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { Trace } from '../../ensemble/trace.ts';
import { isServer } from '../../ensemble/views.ts';
import { beginnerSentence } from '../../text/narration/beginner.ts';
import { narrateBriefly } from '../../text/narration/event-lines.ts';
import { narratedNotes, needsSubject } from '../../text/narration/narrate.ts';
import { isRegistrationCall } from '../../zookeeper/client/registration.ts';
import { ephemeralsOf } from '../../zookeeper/server/tree/data-tree.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { hasPrograms } from '../application/history.ts';
import { bestInformedServer } from '../application/roles.ts';
import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';
import type { EventLog, KeyEvent } from '../record/event-log.ts';
import { namesWithSessionOwners } from '../record/session-owners.ts';
import { stageViewModel } from '../stage/stage.ts';
import { continuesRestart, ONE_CLICK_US } from './clicks.ts';
import { isElectionOpen } from './election-steps.ts';
import { describeAction, RECONNECTING_VERBS, type FaultAction } from './fault-actions.ts';
import { tellDisconnection, tellExpiryNotice, tellGivingUp } from './hang-ups.ts';
import type { LiveHistory } from './history.ts';
import { findSender } from './request-steps.ts';
import { addStep, singleStep, type NextStep } from './steps.ts';

const SILENCING_VERBS: readonly FaultAction['verb'][] = ['kill', 'power-loss', 'pause', 'isolate'];

/**
 * Records the step of the latest event's fault or repair. A line with several targets is one row, as is a menu's
 * restart, and playback pauses for it once.
 */
export function recordFaultStep(eventLog: EventLog, ensemble: Ensemble): void {
  const { live } = eventLog;
  const { id, at, actor } = ensemble.world.record;
  const action = findAction(eventLog, ensemble);
  // A reconfiguration has the steps of a request.
  if (action === null || action.verb === 'reconfig') return;
  if (at === 0 && (action.isRepair || !hasPrograms(ensemble))) return;

  const isClientStart = action.verb === 'start' && action.isOnClients;
  const isStaggeredStart = action.verb === 'start' && actor === 'driver' && ensemble.spec.staggerUs > 0;
  if ((isClientStart || isStaggeredStart) && action.ends.length === 0) return;

  const last = live.steps.findLast((step) => step.at < at - ONE_CLICK_US || step.facts.kind === 'fault');
  const earlier = last?.facts.kind === 'fault' ? { sequence: last.sequence, ...last.facts } : null;
  const isTogether = earlier !== null && last?.at === at;
  const isSameLine = isTogether && earlier.actions.every(({ verb }) => verb === action.verb);
  const owned = listOutlastingZnodes(eventLog, ensemble, action);
  if (earlier !== null && (isSameLine || continuesRestart(earlier.actions, action))) {
    const facts = {
      kind: 'fault',
      actions: [...earlier.actions, action],
      sentence: null,
      owned: [...earlier.owned, ...owned],
    } as const;
    return addStep(live, ensemble, { sequence: earlier.sequence, index: 1, facts, isQuiet: true });
  }

  const isQuiet = isTogether || live.isChaosOn || isClientStart || RECONNECTING_VERBS.includes(action.action.type);
  const isOnProcess = action.isOnClients && hasPrograms(ensemble);
  const sentence = actor === 'driver' && !isOnProcess ? describeScriptedFault(ensemble) : null;
  const step = singleStep(id, { kind: 'fault', actions: [action], sentence, owned });
  addStep(live, ensemble, isQuiet ? { ...step, isQuiet } : step);
}

/**
 * Returns the latest event's fault or repair. A script's `disconnect` gets no result card, but to a program it's a
 * fault like any other.
 */
function findAction(eventLog: EventLog, ensemble: Ensemble): FaultAction | null {
  const { record } = ensemble.world;
  const action = eventLog.live.faults.actions.at(-1);
  if (action?.event === record.id) return action;

  const note = notesOf(record).find((each) => each.type === 'acted');
  const isFault = note?.applied === true && RECONNECTING_VERBS.includes(note.action.type) && hasPrograms(ensemble);
  return isFault ? describeAction(eventLog, ensemble, note) : null;
}

/**
 * Returns the ephemeral znodes of the client that the action has just halted. Without programs, whose own steps tell
 * more, isolating it counts too.
 */
function listOutlastingZnodes(
  { sessionOwners, live, commits }: EventLog,
  ensemble: Ensemble,
  { isOnClients, freezes, verb, targets }: FaultAction,
): string[] {
  const { record, parts } = ensemble.world;
  const change = live.application.processes.get(record.node)?.at(-1);
  const isHalted = freezes === true || (isOnClients && change?.event === record.id && change.status !== 'running');
  const isSilenced = hasPrograms(ensemble) ? isHalted : isOnClients && SILENCING_VERBS.includes(verb);
  const server = isSilenced ? bestInformedServer(ensemble) : undefined;
  if (server === undefined) return [];

  const nodes = ensemble.clients.flatMap(({ name, node }) =>
    node === record.node || targets.includes(name) ? node : [],
  );

  // A tree keeps the znodes until its server applies the commit.
  const hasEnded = (session: string): boolean =>
    entriesUpTo(commits.txns, record.id).some(
      ({ txn }) => txn.session === session && bodyOf(txn).type === 'closeSession',
    );

  return [...sessionOwners].flatMap(([session, owner]) =>
    nodes.includes(owner) && !hasEnded(session) ? ephemeralsOf(parts, server.refs, session) : [],
  );
}

/** Returns the fault's sentence. The user didn't choose a script's fault, so it also says whether a quorum is left. */
function describeScriptedFault(ensemble: Ensemble): string | null {
  const { node } = ensemble.world.record;
  const majority = isServer(ensemble, node) ? stageViewModel(ensemble).quorum : null;
  return beginnerSentence(narratedNotes(ensemble, 'story'), node, {
    names: makeNameLookup(ensemble),
    majority,
    written: null,
  });
}

/** Gives an important key event a step if it has none, so that Next stops there. Playback doesn't pause for it. */
export function recordKeyEventStep(eventLog: EventLog, ensemble: Ensemble, keyEvent: KeyEvent, trace: Trace): void {
  const { live } = eventLog;
  const { event, node, txn, isStartup } = keyEvent;
  // Programs have steps of their own, but none of those tells why a server has gone.
  if (live.steps.at(-1)?.event === event || (hasPrograms(ensemble) && !keyEvent.notes.some(isFatalNote))) return;
  if (!keyEvent.notes.some((note) => isImportant(eventLog, ensemble, keyEvent, note))) return;

  const names = namesWithSessionOwners(ensemble);
  const who = names.node(node);
  const lines = narrateBriefly(keyEvent.notes, { names, who, txn, isStartup });
  const subject = lines[0] !== undefined && needsSubject(lines[0].note) && node !== -1 ? `${who} ` : '';
  const losses = lines.map(({ note }) => tellDisconnection({ ensemble, evidence: eventLog, trace }, note, names));
  const texts = lines.map(
    ({ note, text }, i) => losses[i]?.text ?? tellGivingUp(eventLog, ensemble, note, names) ?? text,
  );
  const notice = lines[0] && tellExpiryNotice(ensemble, lines[0].note, names);
  const sentence = notice ?? subject + texts.join('; ');

  // Every request that was still on its way through the session's old server is rejected in turn, with its own steps in
  // between.
  const last = live.steps.findLast(({ facts }) => facts.kind === 'event')?.facts;
  if (lines[0]?.note.type === 'session-moved' && last?.kind === 'event' && last.sentence === sentence) return;

  const loss = lines.length === 1 ? losses[0]?.hangUp : null;
  const step = singleStep(event, { kind: 'event', sentence, ...(loss && { loss }) });
  addStep(live, ensemble, { ...step, ...placeInConnection(live, keyEvent), isQuiet: true });
}

function isFatalNote(note: EventNote): boolean {
  if (note.type === 'node-down') return note.how === 'exit' && note.why !== 'stopped';
  return note.type === 'refused-to-start' || note.type === 'bind-abandoned';
}

/** Returns the event's place in a row of two steps: a client's loss of its connection, and what came of it. */
function placeInConnection(
  { steps }: LiveHistory,
  { event, node, notes }: KeyEvent,
): Pick<NextStep, 'sequence' | 'index'> | null {
  const isEnd = notes.some(({ type }) => type === 'client-session' || type === 'client-expired');
  if (!isEnd) {
    const isLoss = notes.some(
      (note) => note.type === 'client-state' && note.state === 'CONNECTING' && note.why !== 'opened',
    );
    return isLoss
      ? { sequence: { topic: 'connection', first: event, count: 2, isBrief: false, node }, index: 1 }
      : null;
  }
  const last = steps.findLast(({ sequence }) => sequence.topic === 'connection' && sequence.node === node);
  return last?.index === 1 ? { sequence: last.sequence, index: 2 } : null;
}

/** Whether the transaction writes a client's `registers` znode, whose own step tells what came of it. */
function isRegistrationWrite(ensemble: Ensemble, { session, cxid }: Txn): boolean {
  return findSender(ensemble, session)?.sent.some(({ call, xid }) => xid === cxid && isRegistrationCall(call)) === true;
}

function isImportant(
  { live, sessionOwners }: EventLog,
  ensemble: Ensemble,
  { event, at, node, txn }: KeyEvent,
  note: EventNote,
): boolean {
  switch (note.type) {
    // These are part of an election, a synchronization, a start, or a request, which have steps of their own.
    case 'state':
    case 'election-started':
    case 'elected':
    case 'sync-plan':
    case 'learner-acked-newleader':
    case 'truncated':
    case 'recovered':
    case 'fast-forwarded':
    case 'config-activated':
    case 'node-up':
    case 'client-invoked':
    case 'client-returned':
    case 'client-sequence':
    case 'client-sequence-done':
    case 'client-waits':
    case 'client-registration':
    case 'client-event':
    case 'packet-retransmitted':
      return false;
    // A recording of real clients is stepped through by its key events.
    case 'outside-heard':
    case 'outside-lost':
      return false;
    case 'client-state':
      return note.state !== 'CONNECTED' && note.why !== 'opened';
    case 'client-session':
      return (
        note.how === 'reattached' ||
        sessionRecordOf(ensemble.world).known.filter(({ client }) => client === node).length > 1
      );
    case 'left-role':
      return (
        note.why !== 'stopped' &&
        (note.role === 'LEADING' || !isElectionOpen(live.steps) || findWorkingQuorum(ensemble) !== null)
      );
    case 'acted':
      return (
        at > 0 &&
        note.action.type !== 'workload' &&
        live.faults.actions[countUpToEvent(live.faults.actions, event) - 1]?.event !== event
      );
    case 'committed': {
      if (txn === null || bodyOf(txn).type === 'createSession' || isRegistrationWrite(ensemble, txn)) return false;
      // A command such as `deleteall` makes many transactions, and has one answer.
      const owner = sessionOwners.get(txn.session);
      return ![...live.openRequests.values()].some(({ sequence }) => sequence.node === owner);
    }
    default:
      return true;
  }
}
