/**
 * Explains a violation of I-APP in the application's terms: its faults, sessions, reports, and requests, with their
 * source lines.
 */

import { joinWithAnd } from '../../base/english.ts';
import { escapeControlChars, truncateText } from '../../base/text.ts';
import type { SourceLine } from '../../programs/program.ts';
import { atLine } from '../../text/narration/programs.ts';
import { shortTimeText } from '../../text/time.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import { answerSteps } from './answer-steps.ts';
import { DOUBTFUL_ERRORS, findHold, PROGRAM_STEPS_MAX, programCallStep, SLOW_US, tellsHold } from './call-steps.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isCleared, isCounted } from './cleared-faults.ts';
import { affects, traceData, type LostUpdate, type Write } from './data-flow.ts';
import { dataSteps, reflectedSteps, traceCheck } from './data-steps.ts';
import { clientOfSession, unique, type ViolationEvidence } from './evidence.ts';
import { findExpiredZnodes } from './expiries.ts';
import { findExpiryFault, withExpiryFaults } from './expiry-faults.ts';
import type { ViolationMark } from './explanation.ts';
import { describeFailedCheck, listLastRound, type FailedCheck } from './failed-check.ts';
import { hitSteps, listFaultHits, type FaultHit } from './fault-hits.ts';
import { describeFaults, type FaultDescription } from './fault-steps.ts';
import { findHarmedItem, type HarmedItem } from './harmed-item.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';
import { itemMarks, itemSteps, missingSentences } from './item-steps.ts';
import { listItems } from './items.ts';
import { conflictSteps, lastingErrorSteps, listLastingErrors } from './lasting-errors.ts';
import { callsUpTo, isAction, listProgramCalls, siteOf, writeOf, type RequestCall } from './program-calls.ts';
import { culpritSteps, noteStep } from './program-steps.ts';
import { resetSteps } from './reset-steps.ts';
import { skippedChangeSteps } from './skipped-changes.ts';
import { abandonedWriteSteps, findUnawaitedWrite, isMadeUpFor, unawaitedWriteSteps } from './unseen-writes.ts';
import { pollingSteps, waitingSteps } from './waiting-steps.ts';

interface Findings {
  readonly check: FailedCheck;
  /** Without those that the replays have cleared. */
  readonly faults: readonly FaultDescription[];
  readonly hits: readonly FaultHit[];
}

/** What the run itself singles out as the harm. */
type Lead =
  | { readonly kind: 'item'; readonly item: HarmedItem }
  | { readonly kind: 'race'; readonly race: LostUpdate }
  | { readonly kind: 'unawaited'; readonly write: RequestCall };

const FAULTS_MAX = 4;

/** Returns the steps in order, ending with `last`, and the marks on the harmed item's znodes. */
export function explainApplication(
  replayed: ViolationEvidence,
  last: StepCandidate,
): { steps: StepCandidate[]; marks: ViolationMark[] } {
  const unreplayed = { ...replayed, needed: [], unneeded: [] };
  const lead = findLead(unreplayed);
  const evidence = lead === null ? replayed : unreplayed;
  const item = lead?.kind === 'item' ? lead.item : null;

  const check = describeFailedCheck(evidence);
  const faults = describeFaults(evidence).filter((fault) => !isCleared(evidence, fault));
  const findings = { check, faults, hits: listFaultHits(evidence) };
  const counted = faults.filter((fault) => fault.role !== 'repair' && isCounted(evidence, fault));
  const candidates = [
    ...(lead === null ? followCheck(evidence, findings) : followLead(evidence, findings, lead)),
    ...followResets(evidence, findings),
    ...reflectedSteps(evidence, check),
    ...counted.map((fault) => faultStep(evidence, fault)),
    ...(check.isLate ? [...waitingSteps(evidence), ...pollingSteps(evidence, check)] : inputSteps(evidence, check)),
  ];

  const holds = findings.hits.filter(
    ({ call }) => findHold(call) !== undefined && candidates.some((each) => each.call === call.id),
  );
  const steps = selectSteps(
    evidence,
    [...candidates, ...holds.map(({ fault }) => faultStep(evidence, fault))],
    counted,
  );

  const failed = withFailedLine(evidence, last);
  const sentences = [
    ...(item === null ? [] : missingSentences(item)),
    ...untoldFaultSentences(replayed, steps, holds),
    ...failed.sentences,
  ];

  return {
    steps: [...withExpiryFaults(evidence, steps), { ...failed, sentences }],
    marks: item === null ? [] : itemMarks(evidence, item),
  };
}

/** A fault can be needed without hitting any of the steps' calls, such as by changing their timing. */
function untoldFaultSentences(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
  holds: readonly FaultHit[],
): string[] {
  const toldHolds = holds.filter(
    ({ call, fault }) =>
      fault.role === 'timing' && steps.some((step) => step.call === call.id && tellsHold(call, step.at)),
  );
  const told = [...steps, ...toldHolds.map(({ fault }) => fault)].map(({ event }) => event);

  const faults = describeFaults(evidence).filter(({ role }) => role !== 'repair');
  const untold = evidence.needed.flatMap((events) => {
    const own = faults.filter((fault) => fault.events.some((event) => events.includes(event)));
    return own.some(({ event }) => told.includes(event)) ? [] : own.slice(-1);
  });
  return unique(untold)
    .slice(-FAULTS_MAX)
    .map(({ at, clause }) => `The replays also need the fault at ${shortTimeText(at)} (${clause}).`);
}

/**
 * If the run itself shows what was harmed, its steps don't depend on which faults were needed, so a grade can skip
 * those replays.
 */
export function needsReplays(evidence: ViolationEvidence): boolean {
  return findLead(evidence) === null;
}

function findLead(evidence: ViolationEvidence): Lead | null {
  const check = describeFailedCheck(evidence);
  const item = findHarmedItem(evidence, check, listItems(evidence), listFaultHits(evidence));
  if (item !== null) return { kind: 'item', item };

  const race = traceCheck(evidence, check).lost;
  if (race !== undefined) return { kind: 'race', race };

  const write = findUnawaitedWrite(evidence, check);
  return write === undefined ? null : { kind: 'unawaited', write };
}

function followLead(evidence: ViolationEvidence, findings: Findings, lead: Lead): StepCandidate[] {
  if (lead.kind === 'item') return followItem(evidence, findings, lead.item);
  if (lead.kind === 'race') return followRace(evidence, findings, lead.race);

  const delays = findings.hits.filter(({ call }) => call === lead.write);
  return [...unawaitedWriteSteps(evidence, lead.write), ...delays.map(({ fault }) => faultStep(evidence, fault))];
}

/** The item's calls, the faults that hit them, and what its processes missed. */
function followItem(evidence: ViolationEvidence, { check, faults, hits }: Findings, item: HarmedItem): StepCandidate[] {
  // If no fault hit a stuck item, one may have hit the process that should have picked it up.
  const isUntouched = item.hits.length === 0 && check.isLate;
  const causes = (isUntouched ? hits.slice(-1) : item.hits).slice(0, 20);
  const own = faults.filter(({ event }) => causes.some(({ fault }) => fault.event === event)).slice(0, 2);
  const isConsequence = ({ node, event }: StepCandidate): boolean =>
    causes.some(({ call }) => call.node === node && call.sent.event < event);
  const expiries = expirySteps(evidence);
  const written = new Set(item.calls.flatMap((call) => writeOf(call)?.changes ?? []).map(({ path }) => path));
  const blocked = check.isLate ? listLastingErrors(evidence).filter(({ first }) => item.calls.includes(first)) : [];

  return [
    ...itemSteps(evidence, check, item),
    ...blocked.slice(-1).flatMap(({ first }) => conflictSteps(evidence, first, STEP_WEIGHTS.direct + 2)),
    ...own.map((fault) => faultStep(evidence, fault)),
    ...expiries.filter(isConsequence).slice(0, 1),
    ...expiries
      .filter(({ paths = [] }) => paths.some((path) => written.has(path)))
      .map((step) => ({ ...step, weight: STEP_WEIGHTS.direct + 5 })),
    ...dataSteps(
      evidence,
      check,
      (write) => evidence.violation.kind === 'exception' || item.calls.some((call) => writeOf(call) === write),
    ),
    ...(check.isLate ? [] : culpritSteps(evidence, true)),
    ...(isUntouched ? hitSteps(evidence, causes) : []),
  ];
}

/** Without a lead: the latest faults, the calls that they hit, and where the check's inputs came from. */
function followCheck(evidence: ViolationEvidence, findings: Findings): StepCandidate[] {
  const { check, faults, hits } = findings;
  const since = faults.filter(({ role }) => role === 'fault').slice(-FAULTS_MAX)[0]?.event ?? 0;
  const hasFaults = faults.some(({ role }) => role !== 'repair');
  const recent = hasFaults ? faults.filter((fault) => fault.event >= since || isCounted(evidence, fault)) : [];
  const expiries = expirySteps(evidence).filter(
    (expiry) => expiry.event >= since && !isUnseen(evidence, check, expiry),
  );
  const data = dataSteps(evidence, check, (write) => !isRoutine(evidence, findings, write));

  return [
    ...data,
    ...(check.isLate ? [] : skippedChangeSteps(evidence, data)),
    ...answerSteps(evidence),
    ...abandonedWriteSteps(evidence, check),
    ...recent.map((fault) => faultStep(evidence, fault)),
    ...expiries,
    ...expiries.slice(-1).flatMap((expiry) => creationSteps(evidence, expiry)),
    ...reportSteps(evidence, check),
    ...hitSteps(
      evidence,
      hits.filter((hit) => recent.some(({ event }) => event === hit.fault.event) && !isHandled(evidence, hit)),
    ).filter((step) => !isInert(evidence, check, step)),
    ...(check.isLate ? lastingErrorSteps(evidence, since) : []),
    ...culpritSteps(evidence, data.length > 0),
  ];
}

/** A lost update, the faults that held up its writer, and the fault or expiry that may have brought in a second one. */
function followRace(
  evidence: ViolationEvidence,
  { check, faults, hits }: Findings,
  { read, write, overwrite }: LostUpdate,
): StepCandidate[] {
  const end = overwrite.proposal.event;
  const delays = hits.filter(
    ({ call }) => call.node === read.node && call.sent.event < end && (call.end?.event ?? end) >= read.event,
  );
  const rival = clientOfSession(evidence.history, write.proposal.note.txn.session);
  const provocations = hits.filter(
    ({ call: { node, error, end: ended } }) =>
      node === rival &&
      error !== null &&
      ended !== null &&
      ended.event > read.event &&
      ended.event < write.proposal.event,
  );
  const expiries = expirySteps(evidence).filter(({ event, paths = [] }) => event < end && paths.length > 0);

  return [
    ...dataSteps(evidence, check, () => true),
    ...[...delays.slice(-2), ...provocations.slice(-1)].map(({ fault }) => faultStep(evidence, fault)),
    ...provocations.slice(-1).map(({ call }) => programCallStep(evidence, call, STEP_WEIGHTS.cause + 3)),
    ...(rival === null ? [] : takeoverSteps(evidence, rival, read.event, end)),
    ...expiries
      .slice(-1)
      .flatMap((expiry) => [...silencingSteps(evidence, faults, expiry), expiry, ...creationSteps(evidence, expiry)]),
    ...reportSteps(evidence, check),
    ...culpritSteps(evidence, true),
  ];
}

function silencingSteps(
  evidence: ViolationEvidence,
  faults: readonly FaultDescription[],
  expiry: StepCandidate,
): StepCandidate[] {
  const fault = findExpiryFault(evidence.history, faults, expiry);
  return fault === undefined ? [] : [faultStep(evidence, fault)];
}

/** The role that a process took on between two events. */
function takeoverSteps(evidence: ViolationEvidence, node: number, from: number, to: number): StepCandidate[] {
  const report = notesOfType(evidence.history, 'program-reported').findLast(
    (each) => each.node === node && each.event > from && each.event < to && latestRole([each]) !== undefined,
  );
  return report === undefined ? [] : [noteStep(evidence, report, report.note.place, STEP_WEIGHTS.related)];
}

/** The resets of what the check depended on, and the crashes that made their processes start over. */
function followResets(evidence: ViolationEvidence, { faults }: Findings): StepCandidate[] {
  return resetSteps(evidence).flatMap((step) => {
    const down = latestNote(evidence.history, 'node-down', step.node, step.event);
    const crash = down && faults.find(({ events }) => events.includes(down.event));
    return crash === undefined ? step : [faultStep(evidence, crash), step];
  });
}

/** Whether a fault only held a write up until ZooKeeper rejected it, and the write was made later. */
function isHandled(evidence: ViolationEvidence, { call }: FaultHit): boolean {
  const isRejected = call.error !== null && !DOUBTFUL_ERRORS.includes(call.error);
  return call.kind === 'request' && isAction(call) && isRejected && isMadeUpFor(evidence, call);
}

/** Whether a call went well and passed nothing on: it read what nobody writes, or set what nobody reads. */
function isInert(evidence: ViolationEvidence, { reads }: FailedCheck, step: StepCandidate): boolean {
  const requests = listProgramCalls(evidence).filter((each) => each.kind === 'request');
  const call = requests.find(({ id }) => id === step.call);
  if (
    call === undefined ||
    call.end === null ||
    call.error !== null ||
    call.end.at - call.sent.at >= SLOW_US ||
    call.operation.op === 'sync'
  ) {
    return false;
  }

  const { write, operation } = call;
  if (write === undefined) return !traceData(evidence).writes.some((each) => affects(each, operation));

  const allReads = [...reads, ...requests.filter((each) => !isAction(each)).map((each) => each.operation)];
  return operation.op === 'setData' && !allReads.some((read) => affects(write, read));
}

/** Whether an expiry only cleaned up after a process that had stopped, and deleted nothing that the check read. */
function isUnseen(evidence: ViolationEvidence, { isLate, reads }: FailedCheck, expiry: StepCandidate): boolean {
  const { node, event, paths = [] } = expiry;
  if (isLate || reads.length === 0) return false;

  const changes = traceData(evidence).writes.flatMap((write) =>
    write.changes.filter(({ path }) => paths.includes(path)),
  );
  const crash = latestNote(evidence.history, 'node-down', node, event)?.event ?? 0;
  const isLeftover = creationSteps(evidence, expiry).some((creation) => creation.event < crash);
  const isActive =
    !isLeftover && listProgramCalls(evidence).some((call) => call.node === node && call.sent.event > event);
  return !isActive && !reads.some((read) => affects({ changes }, read));
}

/**
 * Whether a write is one of many from its line, long after the fault. Then nothing singles it out, except that it came
 * last.
 */
function isRoutine(evidence: ViolationEvidence, { hits }: Findings, write: Write): boolean {
  const writes = listProgramCalls(evidence).filter((each) => writeOf(each) !== undefined);
  const call = writes.find((each) => writeOf(each) === write);
  if (call === undefined || hits.length === 0) return false;

  const alike = writes.filter((each) => siteOf(each) === siteOf(call));
  const isNextTo = ({ call: hit }: FaultHit): boolean =>
    hit === call ||
    alike.find(({ node, sent }) => node === hit.node && sent.event > hit.sent.event) === call ||
    alike.findLast(({ node, sent }) => node === hit.node && sent.event < hit.sent.event) === call;

  return alike.length > 2 && !hits.some(isNextTo);
}

function inputSteps(evidence: ViolationEvidence, { inputs }: FailedCheck): StepCandidate[] {
  return inputs.map((call) =>
    programCallStep(evidence, call, call === inputs.at(-1) ? STEP_WEIGHTS.direct + 4 : STEP_WEIGHTS.cause + 1),
  );
}

/**
 * Keeps the weightiest candidates and the latest faults that were needed. Candidates for the same step pool their
 * sentences.
 */
function selectSteps(
  { violation }: ViolationEvidence,
  candidates: readonly StepCandidate[],
  needed: readonly FaultDescription[],
): StepCandidate[] {
  const ranked = candidates
    .filter(({ event, kind }) => event < violation.event || (event === violation.event && kind === 'fault'))
    .toSorted((a, b) => b.weight - a.weight || b.event - a.event);
  const distinct = groupByKey(ranked, ({ event }) => String(event)).map(([first, ...others]) => {
    const same = others.filter(({ title }) => title === first.title);
    return { ...first, sentences: unique([first, ...same].flatMap(({ sentences }) => sentences)) };
  });

  const isNeeded = (step: StepCandidate): boolean => needed.some(({ event }) => event === step.event);
  const faults = distinct.filter(isNeeded);
  const kept = [
    ...faults.slice(0, FAULTS_MAX),
    ...distinct.filter((step) => !isNeeded(step)),
    ...faults.slice(FAULTS_MAX),
  ];

  return kept.slice(0, PROGRAM_STEPS_MAX).sort((a, b) => a.event - b.event);
}

/** Adds the line that failed to the violation's own step. */
function withFailedLine({ violation, ensemble }: ViolationEvidence, step: StepCandidate): StepCandidate {
  if (violation.property !== 'I-APP' || !('place' in violation.operands)) {
    return { ...step, node: -1, servers: [], callouts: [] };
  }

  const { place, client, node } = violation.operands;
  const files = ensemble.spec.clients.find(({ name }) => name === client)?.program?.files ?? {};
  const callouts = (step.callouts ?? []).map((callout) => ({ ...callout, node }));
  const placed = { ...step, node, servers: [], callouts, sentences: [], place };
  const line = place === null ? undefined : files[place.file]?.split('\n')[place.line - 1];
  if (place === null || line === undefined) return placed;

  const code = escapeControlChars(truncateText(line.trim(), 160));
  return { ...placed, sentences: [`Line ${place.line} of ${place.file}: ${code}`], code };
}

function faultStep(evidence: ViolationEvidence, fault: FaultDescription): StepCandidate {
  const { ensemble, history, names } = evidence;
  const isClient = (node: number): boolean => ensemble.clients.some((client) => client.node === node);
  const role = latestRole(
    notesOfType(history, 'program-reported').filter(({ node, event }) => node === fault.node && event < fault.event),
  );
  const place = isClient(fault.node) && fault.role === 'fault' ? awaitedRequest(evidence, fault) : null;
  const action = notesOfType(history, 'acted').find(({ event }) => event === fault.event)?.note.action;
  const sentences = [
    ...(fault.role === 'fault' && role !== undefined
      ? [`${names.node(fault.node)}'s last reported role is ${role}.`]
      : []),
    ...(place === null ? [] : [`${names.node(fault.node)} is waiting for a reply${atLine(place)}.`]),
    ...(action?.type === 'recover' ? recoverySentences(evidence, fault.event, action.except) : []),
  ];

  return {
    ...stepPosition(fault),
    kind: fault.role === 'repair' ? 'recovery' : 'fault',
    weight: fault.role === 'repair' ? STEP_WEIGHTS.cause : STEP_WEIGHTS.subject - (fault.role === 'fault' ? 0 : 9),
    title: fault.clause,
    sentences,
    place,
    clients: fault.nodes.filter(isClient),
    servers: fault.nodes.filter((node) => node >= 0 && !isClient(node)),
  };
}

/** Returns the line of the process's latest request that has no reply when the fault comes. */
function awaitedRequest(evidence: ViolationEvidence, { node, event }: FaultDescription): SourceLine | null {
  const awaited = callsUpTo(evidence, node, event).findLast(
    ({ kind, end }) => kind === 'request' && (end?.event ?? Infinity) >= event,
  );
  return awaited?.place ?? null;
}

function recoverySentences(
  { ensemble, history, names }: ViolationEvidence,
  event: number,
  except: readonly number[],
): string[] {
  const calmed = notesOfType(history, 'calm').findLast((each) => each.event < event)?.event ?? 0;
  return ensemble.world.nodes.flatMap(({ index: node }) => {
    const [down = 0, up = 0, paused = 0, resumed = 0] = (
      ['node-down', 'node-up', 'node-paused', 'node-resumed'] as const
    ).map((type) => latestNote(history, type, node, event - 1)?.event);
    if (down > Math.max(up, calmed)) return `${names.node(node)} ${except.includes(node) ? 'stays down' : 'restarts'}.`;
    return paused > Math.max(resumed, down, calmed) ? `${names.node(node)} resumes.` : [];
  });
}

function latestRole(reports: readonly RecordedNoteOf<'program-reported'>[]): string | undefined {
  return reports.flatMap(({ note }) => note.values).findLast(([name]) => name === 'role')?.[1];
}

function expirySteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, names } = evidence;
  return notesOfType(history, 'session-expired').flatMap((expiry): StepCandidate[] => {
    const { session } = expiry.note;
    const node = clientOfSession(history, session);
    if (node === null) return [];

    const deleted = findExpiredZnodes(history, expiry);
    const paths = deleted ?? [];
    const isOld = latestNote(history, 'client-session', node, expiry.event)?.note.session !== session;
    const subject = `${names.node(node)}'s ${isOld ? 'previous ' : ''}session`;
    const title = deleted !== null ? `${subject} expires` : `${subject} times out on ${names.node(expiry.node)}`;
    const sentences =
      paths.length === 0
        ? []
        : [
            `ZooKeeper deletes ${truncateText(joinWithAnd(paths), 160)}.`,
            ...(isOld ? [] : awarenessSentences(evidence, node, expiry.event, paths)),
          ];

    const weight = paths.length > 0 ? STEP_WEIGHTS.direct : STEP_WEIGHTS.related;
    return [{ ...stepPosition(expiry), node, kind: 'fault', weight, title, sentences, clients: [node], paths }];
  });
}

/** What a running process could know of its session's end, and whether it did anything in the next one. */
function awarenessSentences(
  evidence: ViolationEvidence,
  node: number,
  event: number,
  paths: readonly string[],
): string[] {
  const { history, names } = evidence;
  const states = notesOfType(history, 'client-state').filter((each) => each.node === node && each.event <= event);
  const [connected, loss, ...later] = states.slice(states.findLastIndex(({ note }) => note.state === 'CONNECTED'));
  if (connected === undefined || (latestNote(history, 'node-down', node)?.event ?? 0) > connected.event) return [];

  const who = names.node(node);
  const end = later.find(({ note }) => note.why === 'session-timeout');
  const givingUp = end === undefined ? '' : `, and gave up on the session at ${shortTimeText(end.at)}`;
  const sentences =
    loss?.note.state === 'CONNECTING'
      ? [`${who} has been disconnected since ${shortTimeText(loss.at)}${givingUp}.`]
      : [];
  const renewal = notesOfType(history, 'client-session').find(
    (each) => each.node === node && each.event > event && each.note.how === 'created',
  );
  if (renewal === undefined) return sentences;

  // Once another process has taken the znode over, its first owner may have nothing left to create.
  const hasCreated = listProgramCalls(evidence).some(
    (call) =>
      call.sent.event > event &&
      writeOf(call)?.changes.some(
        ({ kind, path }) => kind === 'create' && (call.node === node || paths.includes(path)),
      ),
  );

  return [
    ...sentences,
    `${who} gets a new session at ${shortTimeText(renewal.at)}${hasCreated ? '' : ', and creates no znode in it'}.`,
  ];
}

/** The call that had created a znode that an expiry deletes. */
function creationSteps(evidence: ViolationEvidence, { event, paths = [] }: StepCandidate): StepCandidate[] {
  const creation = listProgramCalls(evidence).findLast(
    (call) =>
      call.sent.event < event &&
      writeOf(call)?.changes.some(({ kind, path }) => kind === 'create' && paths.includes(path)),
  );
  return creation === undefined ? [] : [programCallStep(evidence, creation, STEP_WEIGHTS.cause - 1)];
}

/**
 * Each process's latest change of a value that the broken condition names, and for the last two of them, the calls that
 * led to it.
 */
function reportSteps(evidence: ViolationEvidence, { isLate }: FailedCheck): StepCandidate[] {
  const { history, violation } = evidence;
  const named = 'condition' in violation.operands ? String(violation.operands.condition).split(/\s+/) : [];
  const reports = notesOfType(history, 'program-reported').filter(({ note }) =>
    note.values.some(([name]) => named.includes(name)),
  );
  const latest = [...new Map(reports.map((each) => [each.node, each])).values()].sort((a, b) => a.event - b.event);

  // If too many processes report a value, the others have no part in it.
  const claims = latest.filter(({ note }) =>
    note.values.some(([name, value]) => named.includes(name) && named.includes(value)),
  );
  const shown = !isLate && claims.length > 1 ? claims : latest;
  const reasons = shown.slice(-2).flatMap(({ node, event }) => listLastRound(evidence, node, event));
  return [
    ...shown.map((each) => noteStep(evidence, each, each.note.place, STEP_WEIGHTS.direct)),
    ...reasons.map((call) => programCallStep(evidence, call, isLate ? STEP_WEIGHTS.related : STEP_WEIGHTS.cause + 2)),
  ];
}
