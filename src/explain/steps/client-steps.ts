/** Steps about the clients that a violation concerns: their watches, calls, reconnects, recipes, and expired sessions. */

import { truncateText } from '../../base/text.ts';
import { operationText, describeOutput, describeResult } from '../../text/narration/operations.ts';
import { shortTimeText } from '../../text/time.ts';
import { requestOf } from '../../view/record/requests.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { clientOfSession, type ViolationEvidence } from './evidence.ts';
import { findExpiredZnodes } from './expiries.ts';
import { notesOfType, latestNote, type RecordedNoteOf } from './history.ts';
import { delaySentences, isOvertaken, isPrompt } from './request-progress.ts';

export function clientSteps(evidence: ViolationEvidence): StepCandidate[] {
  return [
    ...comparedCallSteps(evidence),
    ...lastContactSteps(evidence),
    ...expirySteps(evidence),
    ...overwrittenSteps(evidence),
    ...evidence.clients.flatMap((client) => [
      ...watchSteps(evidence, client),
      ...reconnectSteps(evidence, client),
      ...recipeSteps(evidence, client),
      ...unansweredCallSteps(evidence, client),
      ...lastCallSteps(evidence, client),
    ]),
  ];
}

/**
 * A call is told at its reply if that's prompt and keeps the order. Otherwise it's told when it's made, and its reply
 * gets a time.
 */
export function callStep(
  evidence: ViolationEvidence,
  returned: RecordedNoteOf<'client-returned'>,
  weight: number,
): StepCandidate {
  const { history, names } = evidence;
  const { node, note } = returned;
  const { operation, server, zxid } = note;
  const request = requestOf(history.requests, note);
  const call = request?.invoked ?? returned;
  const isOneMoment = isPrompt(call, returned) && (request === undefined || !isOvertaken(evidence, request));

  const result = truncateText(describeResult(note.error, note.result));
  const when = isOneMoment ? '' : `At ${shortTimeText(returned.at)}, `;
  const reply =
    server === null || zxid === -1
      ? `${isOneMoment ? 'The' : `${when}the`} call fails with ${result}.`
      : `${when}${names.node(server)} replies at zxid ${names.zxid(zxid)}: ${result}.`;

  return {
    ...stepPosition(isOneMoment ? returned : call),
    kind: 'request',
    weight,
    title: `${names.node(node)} calls ${truncateText(operationText(operation), 40)}`,
    call: note.call,
    sentences: [...delaySentences(evidence, request), reply],
    clients: [node],
    servers: server === null ? [] : [server],
    paths: 'path' in operation && operation.path !== null ? [operation.path] : [],
  };
}

/**
 * Returns steps for the calls that the violation compares, and for the newer reply that a client had seen before it got
 * an older one.
 */
function comparedCallSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, calls, violation, names, clients } = evidence;
  const returns = notesOfType(history, 'client-returned');
  const named = calls.map(({ client, call }) =>
    returns.findLast(({ node, note }) => note.call === call && names.node(node) === client),
  );
  const seen = violation.property === 'I-MONO' ? violation.operands.last : null;
  const before = returns.findLast(({ node, note }) => note.zxid === seen && node === clients[0]);
  const hasWriteStep = ({ note }: RecordedNoteOf<'client-returned'>): boolean =>
    evidence.zxids.includes(requestOf(history.requests, note)?.proposal?.note.zxid ?? -1);
  return [...named, before].flatMap((each) =>
    each === undefined || hasWriteStep(each) ? [] : [callStep(evidence, each, STEP_WEIGHTS.direct)],
  );
}

function lastCallSteps(evidence: ViolationEvidence, client: number): StepCandidate[] {
  const returns = notesOfType(evidence.history, 'client-returned').filter(({ node }) => node === client);
  return returns.slice(-2).map((each) => callStep(evidence, each, STEP_WEIGHTS.background));
}

function watchSteps(evidence: ViolationEvidence, client: number): StepCandidate[] {
  const { history, violation, names, paths } = evidence;
  if (!['watch', 'untold', 'event-unexplained'].includes(violation.kind)) return [];

  const [path = ''] = paths;
  const changed = violation.kind === 'watch' ? violation.operands.changed : Infinity;
  const isPersistent = violation.kind === 'watch' && ['persistent', 'recursive'].includes(violation.operands.table);
  const set = notesOfType(history, 'client-returned').findLast(({ node, note: { operation, zxid, error } }) => {
    const isSet = error === 'OK' || (error === 'NONODE' && operation.op === 'exists');
    if (node !== client || !isSet || zxid >= changed) return false;
    if (isPersistent) {
      return operation.op === 'addWatch' && (operation.path === '/' || `${path}/`.startsWith(`${operation.path}/`));
    }
    return 'watch' in operation && operation.watch && operation.path === path;
  });
  if (set === undefined) return [];

  const step = callStep(evidence, set, STEP_WEIGHTS.subject);
  const watched = truncateText(step.paths?.[0] ?? path);
  return [
    {
      ...step,
      ...stepPosition(set),
      title: `${names.node(client)} watches ${watched}`,
      sentences: [`${step.title}.`, ...step.sentences],
      callouts: [{ node: client, text: `Set a watch on ${watched}` }],
    },
  ];
}

function reconnectSteps({ history, names }: ViolationEvidence, client: number): StepCandidate[] {
  const connects = notesOfType(history, 'client-state').filter(
    ({ node, note }) => node === client && note.state === 'CONNECTED',
  );
  const before = connects.at(-2);
  const now = connects.at(-1);
  if (before === undefined || now === undefined || before.note.session !== now.note.session) return [];

  const from = before.note.server;
  const to = now.note.server;
  return [
    {
      ...stepPosition(now),
      kind: 'request',
      weight: STEP_WEIGHTS.cause,
      title: `${names.node(client)} reconnects to ${names.node(to)}`,
      sentences: [
        from === to
          ? 'The session stays the same.'
          : `The session moves from ${names.node(from)} to ${names.node(to)}.`,
      ],
      clients: [client],
      servers: to === null ? [] : [to],
    },
  ];
}

const RECIPE_RESULTS: Readonly<Record<string, string>> = {
  lock: 'acquires the lock',
  elect: 'wins the election at',
  take: 'takes an item from',
  enter: 'enters the barrier',
};

/**
 * Returns steps for the client's latest finished recipe call (such as a lock), and for the last time that it had to
 * wait.
 */
function recipeSteps({ history, names, violation }: ViolationEvidence, client: number): StepCandidate[] {
  if (violation.property !== 'I-MUTEX' && violation.property !== 'I-RECIPE') return [];
  const done = notesOfType(history, 'client-sequence-done').findLast(
    ({ node, event, note }) =>
      node === client &&
      event < violation.event &&
      Object.hasOwn(RECIPE_RESULTS, note.command.op) &&
      note.error === 'OK',
  );

  const waits = latestNote(history, 'client-waits', client, violation.event - 1);
  const event = latestNote(history, 'client-event', client);
  const [who, about] = [names.node(client), { kind: 'request', clients: [client] }] as const;
  const steps: StepCandidate[] = [];
  if (done !== undefined) {
    const title = `${who} ${RECIPE_RESULTS[done.note.command.op]} ${truncateText(done.note.command.path, 40)}`;
    const sentences = [`The call returns ${truncateText(describeOutput(done.note.error, done.note.output), 90)}.`];
    steps.push({ ...about, ...stepPosition(done), weight: STEP_WEIGHTS.subject, title, sentences });
  }

  if (waits !== undefined && waits.event > (done?.event ?? 0)) {
    const sentences = [`${who} watches ${truncateText(waits.note.path, 90)}.`];
    steps.push({
      ...about,
      ...stepPosition(waits),
      weight: STEP_WEIGHTS.cause,
      title: `${who} waits in line`,
      sentences,
    });
    if (event !== undefined && event.event > waits.event) {
      const woken = [`The event is ${event.note.event} on ${truncateText(event.note.path, 90)}.`];
      steps.push({
        ...about,
        ...stepPosition(event),
        weight: STEP_WEIGHTS.cause,
        title: `${who} gets a watch event`,
        sentences: woken,
      });
    }
  }

  return steps;
}

/** Returns a step for the lock's next holder, if the former holder's late write replaced its data. */
function overwrittenSteps({ history, names, violation }: ViolationEvidence): StepCandidate[] {
  if (violation.kind !== 'written-after-loss') return [];
  const { client, path, zxid, lost } = violation.operands;
  const write = notesOfType(history, 'client-sequence-done').findLast(({ note }) =>
    note.output.some((line) => line.key === 'written' && line.path === path && line.zxid > lost && line.zxid < zxid),
  );
  if (write === undefined || names.node(write.node) === client) return [];
  return [
    {
      ...stepPosition(write),
      kind: 'request',
      weight: STEP_WEIGHTS.subject,
      title: `${names.node(write.node)} has taken the lock and writes ${truncateText(path, 40)}`,
      sentences: [`${client} will overwrite that znode.`],
      clients: [write.node],
      paths: [path],
    },
  ];
}

/** Returns a step for the client's latest call that got no reply from a server. */
function unansweredCallSteps(evidence: ViolationEvidence, client: number): StepCandidate[] {
  const { history, names, violation } = evidence;
  const isStuck = violation.property === 'I-LIVE';
  const own = history.requests.all.filter(({ invoked }) => invoked.node === client);
  const request = isStuck
    ? own.find(({ reply }) => (reply?.note.zxid ?? -1) === -1)
    : own.findLast(({ reply }) => reply?.note.error === 'CONNECTIONLOSS' && reply.event < violation.event);
  if (request === undefined) return [];

  const { invoked, reply } = request;
  const ending =
    reply === undefined ? 'No reply arrives.' : `No reply arrives, and the call fails with ${reply.note.error}.`;
  return [
    {
      ...stepPosition(invoked),
      kind: 'request',
      weight: isStuck ? STEP_WEIGHTS.subject : STEP_WEIGHTS.related,
      title: `${names.node(client)} calls ${truncateText(operationText(invoked.note.operation), 40)}`,
      call: invoked.note.call,
      sentences: [...delaySentences(evidence, request), ending],
      clients: [client],
    },
  ];
}

/** Returns the step that should have kept a session from expiring. */
function lastContactSteps({
  violation,
  names,
  servers: [server],
  clients: [client],
}: ViolationEvidence): StepCandidate[] {
  if (violation.kind !== 'early-expiry' || server === undefined || client === undefined) return [];

  const { contact, timeoutMs } = violation.operands;
  const action = {
    reconnect: `accepts ${names.node(client)}'s reconnect`,
    request: `hears from ${names.node(client)}`,
    report: `learns that ${names.node(client)} is active`,
  }[contact.how];
  return [
    {
      ...stepPosition({ ...contact, node: server }),
      kind: 'request',
      weight: STEP_WEIGHTS.subject,
      title: `${names.node(server)} ${action}`,
      sentences: [`That should keep the session open for another ${timeoutMs / 1000} s.`],
      servers: [server],
      clients: [client],
    },
  ];
}

function expirySteps({ history, names, sessions, clients }: ViolationEvidence): StepCandidate[] {
  const expiry = notesOfType(history, 'session-expired').findLast(
    ({ note }) => sessions.includes(note.session) || clients.includes(clientOfSession(history, note.session) ?? -1),
  );
  if (expiry === undefined) return [];

  const client = clientOfSession(history, expiry.note.session);
  const verb = findExpiredZnodes(history, expiry) === null ? 'decides to expire' : 'expires';
  return [
    {
      ...stepPosition(expiry),
      kind: 'request',
      weight: STEP_WEIGHTS.cause,
      title: `${names.node(expiry.node)} ${verb} ${client === null ? 'the' : `${names.node(client)}'s`} session`,
      sentences: [],
      servers: [expiry.node],
      clients: client === null ? [] : [client],
    },
  ];
}
