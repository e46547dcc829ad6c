/**
 * Finds the causes of a violation and describes them in sentences. The run is replayed from its log without the user's
 * programs, this time with tracing, and each event is followed back to its cause.
 *
 * The log records no cause for a program's call, so the last reply that the client received is taken as its cause.
 */

import type { EventNote } from '../actions/note.ts';
import { traceEventOf, type TraceEvent } from '../actions/trace-event.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { differenceAtDecisiveEvent } from '../explain/divergence/decisive-difference.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { openRun, type RunOptions } from '../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../simulation/simulation.ts';
import { needsSubject, isNarrated, describeNote } from '../text/narration/narrate.ts';
import { shortTimeText } from '../text/time.ts';
import { walkCauses } from '../view/causes/causal-chain.ts';
import { type CausalStep } from '../view/causes/evidence.ts';
import { makeClientActivityLog, recordClientActivity, type ClientActivityLog } from '../view/client/activity-log.ts';
import { clientHistory } from '../view/client/history.ts';
import type { ViolationEvidence } from './errors.ts';
import type { FailedCall } from './failed-call.ts';

/** A run to replay: its scenario, and entries that the scenario cannot contain. */
export interface ReplayInput {
  readonly scenario: Scenario;
  readonly options?: RunOptions;
}

type StepExplainer = (past: TraceEvent, note: EventNote) => CausalStep;

const STEPS_MAX = 8;
const ANSWERS_MAX = 10;

/**
 * Returns both lists oldest first. A line reads like `12.000 s s3 proposes to expire session ... (alice) because it
 * timed out`.
 */
export function traceCauses(
  { scenario, options = {} }: ReplayInput,
  event: number,
): Pick<ViolationEvidence, 'ledTo' | 'answers'> {
  const run = openRun(scenario, { ...options, traced: true });
  const { ensemble } = run;
  const past: TraceEvent[] = [];
  const clients = makeClientActivityLog();
  const { trace, memory: evidence } = clients;
  const onEvent = (): void => {
    past.push(traceEventOf(ensemble.world.record));
    recordClientActivity(clients, ensemble);
  };

  advanceSimulation(openSimulation(run, onEvent), { events: event });
  const report = makeStepExplainer(ensemble, past);

  // Events before the first call or fault are left out, because every run has them.
  const begin = past.find(({ notes }) => notes.some(isAction))?.id ?? 0;
  const chain = walkCauses(
    { trace, evidence, ensemble, eventAt: (id) => past[id - 1] },
    past.length,
    makeNameLookup(ensemble),
    {
      outsideCause: (each) => replyBeforeCall(past, each),
      eventsMax: Infinity,
    },
  );

  const steps = [
    ...chain.events.flatMap((each) => each.notes.filter(isNoteworthy).map((note) => report(each, note))),
    ...chain.reasons.toReversed(),
  ]
    .filter((step) => step.event >= begin)
    .slice(0, STEPS_MAX)
    .reverse();

  const behind = steps.some(({ text }) => / expires? session /.test(` ${text}`))
    ? []
    : missedExpirySteps(ensemble, past, clients);
  const decision = run.mutations.length === 0 || options.entries !== undefined ? null : decisiveStep(scenario);
  const ledTo = [
    ...(decision === null ? [] : [decision]),
    ...[...behind, ...steps].sort((a, b) => a.event - b.event),
  ].map(formatStep);

  const answers = past.flatMap((each) => each.notes.filter(isAnswer).map((note) => formatStep(report(each, note))));
  return { ledTo, answers: answers.filter((line) => !ledTo.includes(line)).slice(-ANSWERS_MAX) };
}

/** Returns the lines of a client's history that say why it had no connection or session when its call failed. */
export function explainDisconnect({ scenario, options = {} }: ReplayInput, { client, event }: FailedCall): string[] {
  const run = openRun(scenario, { ...options, traced: true });
  const clients = makeClientActivityLog();
  const simulation = openSimulation(run, (ensemble) => recordClientActivity(clients, ensemble));
  advanceSimulation(simulation, { events: event });

  // The client reports the loss just after it has failed its calls.
  advanceSimulation(simulation, { until: run.ensemble.world.now });
  const history = (clientHistory(clients, client) ?? []).filter(({ kind }) => kind !== 'call' && kind !== 'warning');
  const connected = history.findLastIndex((line) => line.kind === 'connect' && line.event <= event);
  const since = history.slice(connected + 1);
  const lines = [
    since.find(({ kind }) => kind === 'loss'),
    since.findLast(({ kind }) => kind === 'attempt'),
    since.findLast(({ kind }) => kind === 'expiry'),
    since.findLast(({ kind }) => kind === 'news'),
  ];

  return since
    .filter((line) => lines.includes(line))
    .flatMap((line) => [
      formatStep({ ...line, subject: line.kind === 'expiry' ? '' : client }),
      ...line.reasons.map((why) => `  ${why}`),
    ]);
}

function formatStep({ at, subject, text }: CausalStep): string {
  return `${shortTimeText(at)}  ${subject === '' ? '' : `${subject} `}${text}`;
}

/**
 * Returns a function that describes a note. For an expired session of a simulated client, the sentence gets the
 * client's name in addition to the session id.
 */
function makeStepExplainer(ensemble: Ensemble, past: readonly TraceEvent[]): StepExplainer {
  const names = makeNameLookup(ensemble);
  const opened = past.flatMap(({ node, notes }) =>
    notes.flatMap((note) => (note.type === 'client-session' ? [[note.session, names.node(node)] as const] : [])),
  );
  const owners = new Map(opened);
  const session = (id: string): string =>
    owners.has(id) ? `${names.session(id)} (${owners.get(id)})` : names.session(id);
  return ({ id: event, at, node }, note) => ({
    event,
    at,
    subject: node === -1 || !needsSubject(note) ? '' : names.node(node),
    text: describeNote(note, note.type === 'session-expired' ? { ...names, session } : names),
  });
}

/**
 * Reports what a paused client missed: its session expired, and another client took its place. No chain of causes leads
 * there, because the client received no event about it.
 */
function missedExpirySteps(ensemble: Ensemble, past: readonly TraceEvent[], clients: ClientActivityLog): CausalStep[] {
  const last = past.at(-1);
  const client = ensemble.clients.find(({ node }) => node === last?.node);
  if (client === undefined || last === undefined) return [];

  const known = past.findLast(({ node, notes }) => node === client.node && notes.some(isReceived))?.id ?? 0;
  const history = clientHistory(clients, client.name) ?? [];
  const news = history.filter(({ kind, event }) => event > known && (kind === 'expiry' || kind === 'successor'));
  const [expiry] = news;
  if (expiry?.kind !== 'expiry') return [];
  return news.slice(0, 2).map(({ event, at, text }) => ({ event, at, subject: '', text }));
}

/**
 * Event at which the mutations became decisive for the violation. Null if no violation of a ZooKeeper property depends
 * on them.
 */
function decisiveStep(scenario: Scenario): CausalStep | null {
  const { event, after } = differenceAtDecisiveEvent(scenario)?.mutated ?? { event: null };
  if (event === null) return null;

  const { node } = event;
  const names = makeNameLookup(after);
  return {
    event: event.id,
    at: event.at,
    subject: names.node(node),
    text: event.notes.map((note) => describeNote(note, names)).join('; '),
  };
}

/** Returns the last reply that a program received before it made this call; 0 if the event isn't a call. */
function replyBeforeCall(past: readonly TraceEvent[], { id, node, notes }: TraceEvent): number {
  const [call] = notes.flatMap((note) => (isCall(note) ? note.action : []));
  if (call === undefined) return 0;
  const isReceivedBy = (earlier: TraceEvent): boolean =>
    call.type === 'tcp-packet'
      ? earlier.notes.some((note) => note.type === 'outside-heard' && note.connection === call.connection)
      : earlier.node === node && earlier.notes.some(isReceived);
  return past.slice(0, id - 1).findLast(isReceivedBy)?.id ?? 0;
}

/** Whether the note is a call by a program, or by an application with its own client. */
function isCall(note: EventNote): note is Extract<EventNote, { readonly type: 'acted' }> {
  return note.type === 'acted' && (note.action.type === 'invoke' || note.action.type === 'tcp-packet');
}

/** Whether the note is a call or a fault. The start of the ensemble is neither. */
function isAction(note: EventNote): boolean {
  return note.type === 'acted' && note.action.type !== 'start';
}

function isAnswer(note: EventNote): boolean {
  return note.type === 'client-returned' || (note.type === 'outside-heard' && note.packet.type === 'REPLY');
}

function isReceived({ type }: EventNote): boolean {
  return type === 'client-returned' || type === 'client-event' || type === 'client-state';
}

/** Whether the note (a trace record) is worth including in the explanation. Routine server and client activity is not. */
function isNoteworthy(note: EventNote): boolean {
  if (note.type === 'client-returned') return note.error !== 'OK';
  if (note.type === 'outside-heard' && note.packet.type === 'REPLY') return note.packet.error !== 'OK';
  return isNarrated(note, 'story') && !isCall(note) && note.type !== 'client-invoked' && note.type !== 'committed';
}
