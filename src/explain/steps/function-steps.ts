/**
 * Explains the failure of a user's function that replaces a recipe: its calls, and those of the functions that it
 * depended on.
 */

import { pluralize } from '../../base/english.ts';
import type { SourceLine } from '../../programs/program.ts';
import { clientCallText, clientResultText } from '../../text/narration/client-calls.ts';
import { shortTimeText } from '../../text/time.ts';
import type { RequestLife } from '../../view/record/requests.ts';
import type { FunctionAct, FunctionTrace } from '../../zookeeper/client/function-trace.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import {
  callTitle,
  DOUBTFUL_ERRORS,
  fateSentences,
  foldRepeats,
  printSentences,
  PROGRAM_STEPS_MAX,
  SLOW_US,
  unansweredSentence,
  withPlace,
} from './call-steps.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { findStaleWrite, traceData, type Write } from './data-flow.ts';
import { changesText, staleSentence } from './data-steps.ts';
import { clientOfSession, unique, type ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import { errorThrownBy, pathsOf } from './program-calls.ts';
import type { Moment, RecordedSequence } from './sequence-record.ts';

type TracedCall = RecordedSequence & FunctionTrace;
type Act<Kind extends FunctionAct['kind']> = Extract<FunctionAct, { readonly kind: Kind }>;

/** Returns the steps before the failure, in order. Empty unless a user's function took part in it. */
export function functionSteps(evidence: ViolationEvidence): StepCandidate[] {
  const failing = findFailingCall(evidence);
  if (failing === undefined) return [];

  const related = findRelatedCalls(evidence, failing);
  const own = callSteps(evidence, failing, 'cause');
  const others = related.map((call) => callSteps(evidence, call, 'related'));

  // Of a function that has done its job, only the writes and the last call matter.
  const background = others.flatMap((steps) => steps.filter(({ weight }) => weight > STEP_WEIGHTS.related));
  const calls = [...background, ...own];
  const nodes = unique([failing, ...related].map(({ node }) => node));
  const candidates = [...calls, ...deletionSteps(evidence, calls), ...sessionSteps(evidence, nodes, calls)];

  const ranked = candidates.toReversed().sort((a, b) => b.weight - a.weight || b.event - a.event);
  const kept = ranked.slice(0, PROGRAM_STEPS_MAX);
  return candidates
    .filter((step) => kept.includes(step))
    .map((step) => withOmissions(step, [own, ...others].find((steps) => steps.includes(step)) ?? [], kept))
    .sort((a, b) => a.event - b.event);
}

/** A reader would take a call that isn't shown for one that the code forgot. */
function withOmissions(
  step: StepCandidate,
  all: readonly StepCandidate[],
  kept: readonly StepCandidate[],
): StepCandidate {
  const before = all.slice(0, all.indexOf(step));
  const count = before.length - 1 - before.findLastIndex((each) => kept.includes(each));
  if (count === 0) return step;
  return {
    ...step,
    sentences: [
      ...step.sentences,
      `(${pluralize(count, 'step')} before this one ${count === 1 ? "isn't" : "aren't"} shown.)`,
    ],
  };
}

/**
 * The last call of the client that the failure names. Without one, it's the longest wait, or else the call that ended
 * last.
 */
function findFailingCall({ history, clients: [client] }: ViolationEvidence): RecordedSequence | undefined {
  const all = history.functions?.sequences ?? [];
  if (client !== undefined) return all.findLast(({ node }) => node === client);

  const lastWrite = all.findLast(({ state }) => state.command.op === 'guarded-set');
  const last = all.find(({ end }) => end === null) ?? lastWrite ?? all.at(-1);
  if (last === undefined || last.state.held !== null) return last;

  // Without the lock, a write or a release never reaches the user's code, so it's the acquire that failed.
  return all.findLast(({ node, state }) => node === last.node && state.command.op === 'lock') ?? last;
}

/** How the client got the lock, how a rival did, and what the owner of the znode that it waits for has done. */
function findRelatedCalls(evidence: ViolationEvidence, failing: RecordedSequence): RecordedSequence[] {
  const { history, clients } = evidence;
  const all = history.functions?.sequences ?? [];
  const acquires = all.filter(({ state }) => state.command.op === 'lock');
  const creatorOf = (path: string | null): RecordedSequence | undefined =>
    acquires.findLast(({ state }) => path?.startsWith(`${state.command.path}/${state.tag}`));

  const blockers =
    failing.end === null && failing.state.command.op === 'lock'
      ? listAwaited(failing).flatMap((path) => creatorOf(path) ?? [])
      : [];

  const releases = all.filter(
    ({ state }) => state.command.op === 'unlock' && blockers.some((each) => each === creatorOf(state.held)),
  );
  const rivals = clients.slice(1).map((rival) => acquires.findLast(({ node }) => node === rival));
  const related = unique([
    creatorOf(failing.state.held),
    ...rivals,
    ...blockers,
    ...releases,
    findRootRemover(evidence, failing),
  ]);

  return related.flatMap((call) => (call === undefined || call === failing ? [] : call));
}

/** If a call failed with NONODE, the one that had deleted the lock's root. */
function findRootRemover(evidence: ViolationEvidence, { end, state }: RecordedSequence): RecordedSequence | undefined {
  if (end?.error !== 'NONODE') return undefined;
  const { history } = evidence;
  const removal = traceData(evidence).writes.findLast(
    ({ proposal, changes }) =>
      proposal.event < end.event && changes.some(({ kind, path }) => kind === 'delete' && path === state.command.path),
  )?.proposal;
  if (removal === undefined) return undefined;

  const remover = clientOfSession(history, removal.note.txn.session);
  return history.functions?.sequences.findLast(({ node, turns }) => node === remover && turns[0].event < removal.event);
}

/** The znode that it watches or, if it polls or watches the parent, those that it last listed. */
function listAwaited({ state: { waits, answers, command } }: RecordedSequence): string[] {
  if (waits?.startsWith(`${command.path}/`) === true) return [waits];
  if (answers.at(-1)?.error !== 'OK') return [];

  const lists = answers.flatMap(({ result }) => (result !== null && 'children' in result ? [result.children] : []));
  return (lists.at(-1) ?? []).map((name) => `${command.path}/${name}`);
}

/** Steps that change or reveal something weigh more than the others, and so does the last. */
function callSteps(
  evidence: ViolationEvidence,
  sequence: RecordedSequence,
  role: 'cause' | 'related',
): StepCandidate[] {
  const trace = evidence.history.functions?.trace(sequence.state) ?? null;
  if (trace === null) return [];

  const call = { ...sequence, ...trace };
  const weight = STEP_WEIGHTS[role];

  const steps: StepCandidate[] = [];
  let prints: { text: string; place: SourceLine | null }[] = [];
  const append = (sentences: readonly string[], bonus = 0): void => {
    const last = steps.pop() ?? {
      ...blankStep(call, call.turns[0], null, weight),
      title: `${actorOf(evidence, call)} starts`,
    };
    steps.push({ ...last, weight: last.weight + bonus, sentences: [...last.sentences, ...sentences] });
  };

  for (const act of call.acts) {
    if (act.kind === 'print') {
      prints.push({ text: act.text, place: placeOf(call, act) });
      continue;
    }
    if (prints.length > 0) append(printSentences(prints));
    prints = [];
    steps.push(
      act.kind === 'request' ? requestStep(evidence, call, act, weight) : waitStep(evidence, call, act, weight),
    );
  }

  // Another function's read can't have had a part in the failure before its reply.
  const last = call.acts.findLast(({ kind }) => kind !== 'print');
  const isBystander =
    role === 'related' &&
    call.end === null &&
    last?.kind === 'request' &&
    last.end === null &&
    !isWrite(last.operation);

  append(
    [...printSentences(prints), ...endingSentences(call, steps.at(-1))],
    isBystander ? 0 : STEP_WEIGHTS.background,
  );

  return foldRepeats(steps);
}

function requestStep(
  evidence: ViolationEvidence,
  call: TracedCall,
  act: Act<'request'>,
  weight: number,
): StepCandidate {
  const { operation, end } = act;
  const sent = momentOf(call, act.turn);
  const ended = end === null ? sent : momentOf(call, end.turn);
  const request = findRequest(evidence, call, act);
  const reply = request?.reply;

  const flow = traceData(evidence);
  const write = request && flow.writesByRequest.get(request);
  const missed = reply && findStaleWrite(flow, reply);
  const error = end && errorThrownBy(operation, end.answer);
  const isReconnecting = call.state.answers[act.turn - 1]?.error === 'CONNECTIONLOSS';
  const sentences = [
    ...(ended.at - sent.at >= SLOW_US && !isReconnecting ? [`The call was made at ${shortTimeText(sent.at)}.`] : []),
    ...fateSentences(operation, error, write),
    ...(end === null && write !== undefined ? [unansweredSentence(operation, write)] : []),
    ...(missed === undefined ? [] : [staleSentence(missed)]),
  ];

  const unanswered = call.end === null ? 'no reply yet' : 'never sent';
  const result = end === null ? unanswered : clientResultText(operation, end.answer);
  const isNotable = isWrite(operation) || error !== null || missed !== undefined;
  const step = blankStep(call, ended, placeOf(call, act), isNotable ? weight + 10 : weight);
  return {
    ...step,
    title: callTitle(actorOf(evidence, call), clientCallText(operation), result, placeOf(call, act)),
    sentences,
    paths: write?.changes.map(({ path }) => path) ?? pathsOf(operation),
    zxids: write === undefined ? [] : [write.zxid],
  };
}

/**
 * A function's requests leave one at a time, so only the first without an answer can be on its way. Undefined if the
 * act made none.
 */
function findRequest({ history }: ViolationEvidence, call: TracedCall, act: Act<'request'>): RequestLife | undefined {
  const turn = act.end?.turn ?? call.turns.length;
  const first = call.acts.find((each) => each.kind === 'request' && (each.end?.turn ?? call.turns.length) === turn);
  if (first !== act || turn === act.turn) return undefined;

  const answeredIn = call.turns[turn]?.event;
  return history.requests.all.find(
    ({ invoked, reply }) =>
      invoked.node === call.node && invoked.note.call === call.state.call && reply?.event === answeredIn,
  );
}

function waitStep(
  evidence: ViolationEvidence,
  call: TracedCall,
  act: Act<'watch' | 'sleep'>,
  weight: number,
): StepCandidate {
  const place = placeOf(call, act);
  const text = act.kind === 'sleep' ? `sleep ${act.ms} ms` : `the watch on ${act.path} fires with ${act.event}`;
  return {
    ...blankStep(call, momentOf(call, act.turn), place, weight),
    title: withPlace(`${actorOf(evidence, call)}: ${text}`, place),
  };
}

function endingSentences({ name, end, state, acts }: TracedCall, last: StepCandidate | undefined): string[] {
  if (end === null) {
    return state.waits === null || state.waits === '' ? [] : [`Then ${name} waits, with a watch on ${state.waits}.`];
  }

  const when = last !== undefined && end.at - last.at >= SLOW_US ? `At ${shortTimeText(end.at)},` : 'Then';
  if (end.error === 'SYSTEMERROR') return [`${when} ${name} fails with an error of its own.`];

  if (end.error !== 'OK') {
    const isOwn = acts.every(
      (act) => act.kind !== 'request' || act.end === null || errorThrownBy(act.operation, act.end.answer) !== end.error,
    );
    return [
      `${when} ${name} fails with ${end.error}${isOwn && !DOUBTFUL_ERRORS.includes(end.error) ? ', which none of its calls threw' : ''}.`,
    ];
  }

  const [output] = end.output;
  return [`${when} ${name} returns ${output?.key === 'path' ? output.path : 'normally'}.`];
}

/** How the znodes that the calls name came to be deleted. */
function deletionSteps(evidence: ViolationEvidence, calls: readonly StepCandidate[]): StepCandidate[] {
  const { history, names } = evidence;
  const named = new Set(calls.flatMap(({ paths = [] }) => paths));
  return traceData(evidence).writes.flatMap((write): StepCandidate[] => {
    const { txn } = write.proposal.note;
    const node = clientOfSession(history, txn.session);
    const paths = write.changes.flatMap(({ kind, path }) => (kind === 'delete' && named.has(path) ? path : []));
    if (node === null || paths.length === 0 || calls.some(({ zxids }) => zxids?.includes(write.zxid))) return [];

    const isClose = bodyOf(txn).type === 'closeSession';
    const subject = isClose ? `${sessionEndText(evidence, node, write.proposal)}, which` : names.node(node);
    const about = { ...stepPosition(write.proposal), node, clients: [node], paths, sentences: [] };
    return [
      {
        ...about,
        kind: isClose ? 'fault' : 'request',
        weight: STEP_WEIGHTS.direct,
        title: `${subject} ${changesText(write)}`,
      },
    ];
  });
}

/** The crashes and pauses of these clients since the first call, and the ends of their sessions that delete nothing. */
function sessionSteps(
  evidence: ViolationEvidence,
  nodes: readonly number[],
  calls: readonly StepCandidate[],
): StepCandidate[] {
  const { history, names } = evidence;
  const since = Math.min(...calls.map(({ event }) => event));
  const ends = notesOfType(history, 'broadcast').flatMap((proposal) => {
    const body = bodyOf(proposal.note.txn);
    const node = clientOfSession(history, proposal.note.txn.session);
    if (node === null || body.type !== 'closeSession' || body.paths2Delete.length > 0) return [];
    if (!history.commits.txns.some(({ txn }) => txn === proposal.note.txn)) return [];

    return { ...proposal, node, title: `${sessionEndText(evidence, node, proposal)}, which deletes no znode` };
  });

  const pauses = notesOfType(history, 'node-paused').map((each) => ({
    ...each,
    title: `${names.node(each.node)} is paused`,
  }));

  const crashes = notesOfType(history, 'node-down').map((each) => ({
    ...each,
    title: `${names.node(each.node)} goes down`,
  }));

  return [...ends, ...pauses, ...crashes]
    .filter(({ node, event }) => nodes.includes(node) && event > since)
    .map(({ event, at, node, title }) => ({
      event,
      at,
      node,
      title,
      kind: 'fault',
      weight: STEP_WEIGHTS.direct,
      sentences: [],
      clients: [node],
    }));
}

function sessionEndText(
  { history, names }: ViolationEvidence,
  node: number,
  { event, note: { txn } }: Write['proposal'],
): string {
  const isOld = latestNote(history, 'client-session', node, event)?.note.session !== txn.session;
  const hasExpired = notesOfType(history, 'session-expired').some(({ note }) => note.session === txn.session);
  return `${names.node(node)}'s ${isOld ? 'previous ' : ''}session ${hasExpired ? 'expires' : 'ends'}`;
}

function blankStep(
  { node }: TracedCall,
  moment: Moment,
  place: SourceLine | null,
  weight: number,
): Omit<StepCandidate, 'title'> {
  return { ...moment, node, kind: 'request', weight, sentences: [], clients: [node], place };
}

const actorOf = ({ names }: ViolationEvidence, { node, name }: TracedCall): string => `${names.node(node)}'s ${name}`;
const momentOf = ({ turns }: TracedCall, turn: number): Moment => turns[turn] ?? turns[0];
const placeOf = ({ file }: TracedCall, { line }: FunctionAct): SourceLine | null =>
  line === 0 ? null : { file, line };
