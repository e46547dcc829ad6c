/** Explains a violation of I-APP in the application's terms: its faults, sessions, reports, and requests, with their source lines. */
import { joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import type { SourceLine } from '../../programs/program.ts';
import { atLine } from '../../text/narration/programs.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isCounted } from './cleared-faults.ts';
import { clientOfSession, unique, type ViolationEvidence } from './evidence.ts';
import type { FaultDescription } from './fault-steps.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';
import { endingOf } from '../../measurements/requests.ts';
import { dataSteps } from './data-steps.ts';
import { culpritSteps, findProposal, hasCommit, noteStep, replyStep, wasCommitted } from './program-steps.ts';

const STEPS_MAX = 8;
const FAULTS_MAX = 4;
const PERSISTENT_ERRORS_MAX = 2;
/** Violations that show long after their cause. */
const LATE_KINDS: readonly string[] = ['eventually', 'never-held', 'stuck', 'failing'];

/** Returns the steps before the violation, in order. */
export function applicationSteps(evidence: ViolationEvidence, faults: readonly FaultDescription[]): StepCandidate[] {
  const since = faults.filter(({ role }) => role === 'fault').slice(-FAULTS_MAX)[0]?.event ?? 0;
  const hasFaults = faults.some(({ role }) => role !== 'repair');
  const recent = hasFaults ? faults.filter((fault) => fault.event >= since || isCounted(evidence, fault)) : [];
  const data = dataSteps(evidence);
  const isTraced = data.length > 0;
  const candidates = [
    ...data,
    ...recent.map((fault) => faultStep(evidence, fault)),
    ...[...expirySteps(evidence), ...reportSteps(evidence), ...(hasFaults ? errorSteps(evidence, since, data) : [])].filter(
      ({ event }) => event >= since,
    ),
    ...(LATE_KINDS.includes(evidence.violation.kind) ? persistentErrorSteps(evidence, since) : []),
    ...culpritSteps(evidence, isTraced),
  ];
  // A fault can break a condition in its own event.
  const last = evidence.violation.event;
  const counted = recent.flatMap((fault) => (fault.role !== 'repair' && isCounted(evidence, fault) ? fault.event : []));
  return candidates
    .filter(({ event, kind }) => event < last || (event === last && kind === 'fault'))
    .toSorted((a, b) => b.weight - a.weight || b.event - a.event)
    .filter((candidate, i, all) => all.findIndex(({ event }) => event === candidate.event) === i)
    .filter(({ event }, i) => i < STEPS_MAX || counted.includes(event))
    .sort((a, b) => a.event - b.event);
}

/** Adds the line that failed to the violation's own step. */
export function withFailedLine({ violation, ensemble }: ViolationEvidence, step: StepCandidate): StepCandidate {
  if (violation.property !== 'I-APP' || !('place' in violation.operands)) return { ...step, node: -1, servers: [], callouts: [] };
  const { place, client, node } = violation.operands;
  const files = ensemble.spec.clients.find(({ name }) => name === client)?.program?.files ?? {};
  const code = place === null ? undefined : files[place.file]?.split('\n')[place.line - 1];
  const sentences = place === null || code === undefined ? [] : [`Line ${place.line} of ${place.file}: ${truncateText(code.trim(), 160)}`];
  const callouts = (step.callouts ?? []).map((callout) => ({ ...callout, node }));
  return { ...step, node, servers: [], callouts, sentences, place };
}

function faultStep(evidence: ViolationEvidence, fault: FaultDescription): StepCandidate {
  const { ensemble, history, names } = evidence;
  const isClient = (node: number): boolean => ensemble.clients.some((client) => client.node === node);
  const role = latestRole(notesOfType(history, 'program-reported').filter(({ node, event }) => node === fault.node && event < fault.event));
  const place = isClient(fault.node) && fault.role === 'fault' ? awaitedRequest(evidence, fault) : null;
  const action = notesOfType(history, 'acted').find(({ event }) => event === fault.event)?.note.action;
  const sentences = [
    ...(fault.role === 'fault' && role !== undefined ? [`${names.node(fault.node)}'s last reported role is ${role}.`] : []),
    ...(place === null ? [] : [`${names.node(fault.node)} is waiting for a reply${atLine(place)}.`]),
    ...(action?.type === 'recover' ? recoverySentences(evidence, fault.event, action.except) : []),
  ];
  return {
    ...stepPosition(fault),
    kind: fault.role === 'repair' ? 'recovery' : 'fault',
    weight: fault.role === 'fault' ? STEP_WEIGHTS.subject : STEP_WEIGHTS.cause,
    title: fault.clause,
    sentences,
    place,
    clients: fault.nodes.filter(isClient),
    servers: fault.nodes.filter((node) => node >= 0 && !isClient(node)),
  };
}

/** Returns the line of the process's latest request, if the fault comes before its reply. */
function awaitedRequest({ history }: ViolationEvidence, { node, event }: FaultDescription): SourceLine | null {
  const request = latestNote(history, 'program-requested', node, event);
  if (request === undefined || request.event < (latestNote(history, 'node-down', node, event - 1)?.event ?? 0)) return null;
  const isAnswered = notesOfType(history, 'client-returned').some((each) => each.note.call === request.note.call && each.event < event);
  return isAnswered ? null : request.note.place;
}

function recoverySentences({ ensemble, history, names }: ViolationEvidence, event: number, except: readonly number[]): string[] {
  const calmed = notesOfType(history, 'calm').findLast((each) => each.event < event)?.event ?? 0;
  return ensemble.world.nodes.flatMap(({ index: node }) => {
    const [down = 0, up = 0, paused = 0, resumed = 0] = (['node-down', 'node-up', 'node-paused', 'node-resumed'] as const).map(
      (type) => latestNote(history, type, node, event - 1)?.event,
    );
    if (down > Math.max(up, calmed)) return `${names.node(node)} ${except.includes(node) ? 'stays down' : 'restarts'}.`;
    return paused > Math.max(resumed, down, calmed) ? `${names.node(node)} resumes.` : [];
  });
}

function latestRole(reports: readonly RecordedNoteOf<'program-reported'>[]): string | undefined {
  return reports.flatMap(({ note }) => note.values).findLast(([name]) => name === 'role')?.[1];
}

function expirySteps({ history, names }: ViolationEvidence): StepCandidate[] {
  return notesOfType(history, 'session-expired').flatMap((expiry): StepCandidate[] => {
    const { session } = expiry.note;
    const node = clientOfSession(history, session);
    if (node === null) return [];
    const closes = notesOfType(history, 'broadcast').flatMap(({ node: leader, note: { txn } }) => {
      const body = leader === expiry.node && txn.session === session ? bodyOf(txn) : null;
      return body?.type === 'closeSession' && hasCommit(history, txn.zxid) ? body : [];
    });
    const paths = unique(closes.flatMap(({ paths2Delete }) => paths2Delete));
    const isOld = latestNote(history, 'client-session', node, expiry.event)?.note.session !== session;
    const subject = `${names.node(node)}'s ${isOld ? 'previous ' : ''}session`;
    // A leader that has lost its quorum still times sessions out, but they survive.
    const title = closes.length > 0 ? `${subject} expires` : `${subject} times out on ${names.node(expiry.node)}`;
    const sentences = paths.length === 0 ? [] : [`ZooKeeper deletes ${truncateText(joinWithAnd(paths), 160)}.`];
    const weight = paths.length > 0 ? STEP_WEIGHTS.direct : STEP_WEIGHTS.related;
    return [{ ...stepPosition(expiry), node, kind: 'fault', weight, title, sentences, clients: [node], paths }];
  });
}

/** Each process's latest change of role, or of a value that the broken condition names. */
function reportSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, violation } = evidence;
  const named = 'condition' in violation.operands ? String(violation.operands.condition).split(/\s+/) : [];
  const latest = (wanted: readonly string[], weight: number): StepCandidate[] => {
    const reports = notesOfType(history, 'program-reported').filter(({ note }) => note.values.some(([name]) => wanted.includes(name)));
    return [...new Map(reports.map((each) => [each.node, each])).values()].map((each) => noteStep(evidence, each, each.note.place, weight));
  };
  return [...latest(named, STEP_WEIGHTS.direct), ...latest(['role'], STEP_WEIGHTS.related - 1)];
}

/** Each write that only seemed to fail and, unless the `data` steps have a better lead, each process's first error after the faults begin. */
function errorSteps(evidence: ViolationEvidence, since: number, data: readonly StepCandidate[]): StepCandidate[] {
  const errors = notesOfType(evidence.history, 'client-returned').filter(({ event, note }) => event >= since && hasThrown(note));
  const firsts = new Map((data.length > 0 ? [] : errors).toReversed().map((each) => [each.node, each]));
  const doubtful = errors.filter(({ note }) => note.error === 'CONNECTIONLOSS' && note.xid > 0).slice(0, 100);
  return [
    ...doubtful
      .filter((each) => wasCommitted(evidence, each) && !data.some(({ event }) => event === findProposal(evidence, each)?.event))
      .slice(-2)
      .map((each) => replyStep(evidence, each, STEP_WEIGHTS.direct + 1)),
    ...[...firsts.values()].map((each) => replyStep(evidence, each, STEP_WEIGHTS.related)),
  ];
}

/** The latest errors after which a process never got past their line again, each with the write that led to it. */
function persistentErrorSteps(evidence: ViolationEvidence, since: number): StepCandidate[] {
  const lines = new Map(notesOfType(evidence.history, 'program-requested').map(({ note }) => [note.call, atLine(note.place)]));
  const replies = notesOfType(evidence.history, 'client-returned').filter(({ note }) => lines.has(note.call));
  const lineOf = ({ note }: RecordedNoteOf<'client-returned'>): string => `${note.operation.op}${lines.get(note.call)}`;
  const onsets = new Map<string, RecordedNoteOf<'client-returned'>>();
  for (const reply of replies) {
    const key = `${reply.node} ${lineOf(reply)}`;
    if (!hasThrown(reply.note)) onsets.delete(key);
    else if (!onsets.has(key)) onsets.set(key, reply);
  }
  // The error didn't recur, and the process went on to a line that it had never reached before.
  const isOvercome = (onset: RecordedNoteOf<'client-returned'>): boolean => {
    const own = replies.filter(({ node }) => node === onset.node);
    const known = new Set(own.filter(({ event }) => event <= onset.event).map(lineOf));
    const later = own.filter(({ event }) => event > onset.event).map(lineOf);
    return onset.note.zxid >= 0 && !later.includes(lineOf(onset)) && later.some((line) => !known.has(line));
  };
  return [...onsets.values()]
    .filter((onset) => onset.event >= since && !isOvercome(onset))
    .filter((onset, i, all) => all.findIndex((each) => lineOf(each) === lineOf(onset)) === i)
    .slice(-PERSISTENT_ERRORS_MAX)
    .flatMap((onset) => {
      const step = replyStep(evidence, onset, STEP_WEIGHTS.cause - 1);
      const before = replies.findLast(({ node, event }) => node === onset.node && event < onset.event);
      const lasts = `No later ${onset.note.operation.op} by ${evidence.names.node(onset.node)} at this line succeeds.`;
      return [
        ...(before !== undefined && wasCommitted(evidence, before) ? [replyStep(evidence, before, STEP_WEIGHTS.related)] : []),
        { ...step, sentences: [...step.sentences, lasts] },
      ];
    });
}

/** A failed multi has its error among its results, and `exists` returns null for a missing znode. */
function hasThrown(note: RecordedNoteOf<'client-returned'>['note']): boolean {
  const { error } = endingOf(note, true);
  return error !== 'OK' && !(error === 'NONODE' && note.operation.op === 'exists');
}
