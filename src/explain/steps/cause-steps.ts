/**
 * Explanation steps for the invariants I-CAUSE and I-RULE: when things were still fine, and what the other end of the
 * failed connection did.
 */

import { nodeOfSid } from '../../ensemble/views.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import type { ViolationEvidence } from './evidence.ts';
import { notesOfType, latestNote } from './history.ts';

export function causeSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { property } = evidence.violation;
  return property === 'I-CAUSE' || property === 'I-RULE'
    ? [...servingSteps(evidence), ...firstConnectionSteps(evidence), ...closedConnectionSteps(evidence)]
    : [];
}

function servingSteps({ history, names, servers: [server = -1] }: ViolationEvidence): StepCandidate[] {
  const serving = notesOfType(history, 'serving').findLast(({ node, note }) => node === server && note.serving);
  if (serving === undefined) return [];
  const title = `${names.node(server)} starts serving clients`;
  return [
    {
      ...stepPosition(serving),
      kind: 'election',
      weight: STEP_WEIGHTS.related,
      title,
      sentences: [],
      servers: [server],
    },
  ];
}

function firstConnectionSteps({ history, names, clients: [client = -1] }: ViolationEvidence): StepCandidate[] {
  const connects = notesOfType(history, 'client-state').filter(
    ({ node, note }) => node === client && note.state === 'CONNECTED',
  );
  const [first] = connects;
  // Reconnections are reported by client-steps.ts.
  if (first === undefined || connects.length > 1) return [];

  const title = `${names.node(client)} connects to ${names.node(first.note.server)}`;
  return [
    { ...stepPosition(first), kind: 'request', weight: STEP_WEIGHTS.cause, title, sentences: [], clients: [client] },
  ];
}

/**
 * Returns steps for why the peer closed a connection. That often causes a lost role or connection, and points at the
 * faulty code.
 */
function closedConnectionSteps({
  history,
  names,
  ensemble,
  violation,
  servers: [server = -1],
  clients: [client = -1],
}: ViolationEvidence): StepCandidate[] {
  const isLearner = violation.kind === 'lost-role';
  const since =
    (isLearner ? latestNote(history, 'elected', server) : latestNote(history, 'client-session', client))?.event ?? 0;
  const session = latestNote(history, 'client-session', client)?.note.session;
  const closed = isLearner
    ? notesOfType(history, 'handler-closed').findLast(
        ({ node, note }) => node === server || nodeOfSid(ensemble, note.sid) === server,
      )
    : notesOfType(history, 'connection-closed').findLast(({ note }) => note.session === session);
  if (closed === undefined || closed.event < since) return [];

  const other = 'sid' in closed.note ? names.server(closed.note.sid) : names.node(client);
  const title = `${names.node(closed.node)} closes its connection to ${other}`;
  const sentences = [`It gives the reason "${closed.note.why}".`];
  return [
    { ...stepPosition(closed), kind: 'fault', weight: STEP_WEIGHTS.subject, title, sentences, servers: [closed.node] },
  ];
}
