/** Decides whether a lock failed in a run, how bad that is, and which of its functions is the cause. */

import { utf8OfBytes } from '../../base/bytes.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { serverView } from '../../ensemble/views.ts';
import { awaitedClient } from '../../explain/line/program-symptom.ts';
import { explainProgramFailure } from '../../explain/program-failure.ts';
import { describeViolation, type Violation } from '../../properties/catalog.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { failsRun, type ExpectationResult } from '../../simulation/outcome.ts';
import { listFinalExpectations } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { LOCK_TEXT } from '../../text/lock-lab.ts';
import { describeUnmetExpectation } from '../../text/unmet-expectation.ts';
import { tagOf } from '../../zookeeper/client/sequence.ts';
import { NO_SESSION, type Operation } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { embedStudentCode } from '../embed-code.ts';
import type { CodeLab, JudgedFailure } from '../lab.ts';
import type { Submission } from '../submission.ts';
import { playLock, type LockCall, type PlayedRun } from './calls.ts';

interface Flaw {
  /** Whether it lets two clients act as the holder. Any other flaw only keeps a client from its work. */
  readonly isUnsafe: boolean;
  readonly cause: string;
  readonly event: number;
  /** The call that `cause` is about, if it didn't end at that event. */
  readonly call?: LockCall;
  readonly violation?: Violation;
}

interface JudgedRun extends PlayedRun {
  readonly flaw: Flaw | null;
}

const SHARE_IF_STUCK = 0.5;

export function findLockFailure(submission: Submission, text: string, file: string): JudgedFailure | null {
  const { lab, source, code } = submission;
  const { run, calls, error, flaw } = judgeRun(lab, submission, text, file);
  if (flaw === null) return null;

  const lost = calls.flatMap(({ client, replies }) =>
    replies.flatMap(({ operation, error: got, event }) =>
      got === 'CONNECTIONLOSS' && event <= flaw.event ? { client, op: operation.op } : [],
    ),
  );

  // A lock that never lets anybody in would otherwise earn points for being safe.
  const isUseless = run.scenario.lines.every(isFaultFree);
  // A public scenario's item already has its name.
  const seen = file.startsWith('public-')
    ? [flaw.cause]
    : [flaw.cause, LOCK_TEXT.circumstances(run.scenario.document.name, lost)];
  const call = flaw.call ?? calls.find(({ end }) => end?.event === flaw.event);

  // An error ends the run in the event after the last complete one.
  const event = flaw.cause === error?.message ? run.ensemble.world.events : flaw.event;
  const failure = flaw.violation ?? { event, title: flaw.cause.replaceAll('`', ''), client: call?.client };
  return {
    decision: null,
    call: call === undefined ? null : { name: call.name, args: listArguments(call, calls) },
    worst: seen,
    seen,
    promises: [],
    scenario: embedStudentCode(text, file, lab, source),
    event,
    output: code.output(),
    explain: () => explainProgramFailure(run.scenario, { mutations: [submission.mutation] }, failure),
    share: flaw.isUnsafe || isUseless ? 0 : SHARE_IF_STUCK,
    error: error?.message ?? null,
  };
}

/** What the student's function was passed. Of its client, only `acquire`'s name matters. */
function listArguments({ id, client, command }: LockCall, calls: readonly LockCall[]): unknown[] {
  if (command.op === 'lock') return [tagOf(client, id), command.path];

  const earlier = calls.filter((each) => each.client === client && each.id < id && each.command.path === command.path);
  const own = earlier.findLast(({ name, end }) => name === 'acquire' && end?.error === 'OK')?.end?.path;
  return command.op === 'guarded-set' ? [own, command.target, utf8OfBytes(command.data)] : [own];
}

export function passesWithRecipe(lab: CodeLab, text: string): boolean {
  return judgeRun(lab, null, text, 'hidden.yaml').flaw === null;
}

/** Finds the run's first unsafe flaw, or else its first of any kind. */
export function judgeRun(lab: CodeLab, submission: Submission | null, text: string, file: string): JudgedRun {
  const flaws: Flaw[] = [];
  const played = playLock(submission, text, file, (call, { ensemble }) =>
    flaws.push(...findWriteFlaws(call, ensemble)),
  );
  flaws.push(
    ...findViolations(lab, played),
    ...played.calls.flatMap((call) => findForeignDeletes(call, played.calls)),
    ...findEnding(played),
  );

  flaws.sort((a, b) => Number(b.isUnsafe) - Number(a.isUnsafe) || a.event - b.event);
  return { ...played, flaw: flaws[0] ?? null };
}

function isFaultFree(line: ScriptLine): boolean {
  return line.verb === 'operation'
    ? line.operation.op !== 'closeSession'
    : line.verb === 'until' || line.verb === 'wait';
}

/** Needless wake-ups are left to the herd check, so that they cost less than a stuck queue. */
function findViolations({ properties }: CodeLab, { run, result }: PlayedRun): Flaw[] {
  return result.unexpected.flatMap(({ id, violation }) => {
    if (violation === null || violation.kind === 'woken-in-vain' || !(id === 'I-MUTEX' || properties.includes(id))) {
      return [];
    }
    return {
      isUnsafe: id === 'I-MUTEX',
      cause: `${describeViolation(violation, makeNameLookup(run.ensemble))} (${id}).`,
      event: violation.event,
      violation,
    };
  });
}

/** I-MUTEX trusts what `guardedSet` reports. This compares it with what happened. */
function findWriteFlaws({ client, command, replies, end }: LockCall, ensemble: Ensemble): Flaw[] {
  if (command.op !== 'guarded-set' || end === null) return [];
  const { target, data } = command;
  const isConfirmed = replies.some(
    ({ operation, error }) => error === 'OK' && changedPaths(operation, 'setData').includes(target),
  );
  if (isConfirmed) {
    return end.error === 'NONODE'
      ? [{ isUnsafe: true, cause: LOCK_TEXT.wroteAnyway(client, target), event: end.event }]
      : [];
  }

  if (end.error !== 'OK') return [];
  const stored = latestZnode(ensemble, target)?.data ?? null;
  if (stored !== null && utf8OfBytes(stored) === utf8OfBytes(data)) return [];
  return [{ isUnsafe: false, cause: LOCK_TEXT.didNotWrite(client, target), event: end.event }];
}

/** I-MUTEX doesn't count a holder whose znode is gone, even if another client deleted it. */
function findForeignDeletes(call: LockCall, calls: readonly LockCall[]): Flaw[] {
  const { client, name, replies } = call;
  return replies.flatMap(({ operation, error, event }) =>
    (error === 'OK' ? changedPaths(operation, 'delete') : []).flatMap((path) => {
      const owner = findCreator(path, calls)?.client ?? client;
      return owner === client
        ? []
        : { isUnsafe: true, cause: LOCK_TEXT.deletedOther(client, name, path, owner), event, call };
    }),
  );
}

/** The error or the failed line at which the run ended. */
function findEnding({ run, calls, result, error }: PlayedRun): Flaw[] {
  const { outcome } = run.monitor;
  if (error !== null) return [{ isUnsafe: false, cause: error.message, event: outcome.events }];

  // The invariants have been judged already.
  const { scenario } = run;
  const invariants = listFinalExpectations(scenario, result).filter(
    (_, i) => 'holds' in (scenario.document.expect?.[i] ?? {}),
  );
  const unmet = result.expectations.find((each) => failsRun(each) && !invariants.includes(each));
  if (unmet === undefined) return [];

  const flaw = explainFailedLine(run, calls, unmet) ?? {
    isUnsafe: false,
    cause: describeUnmetExpectation(unmet.text, unmet.found),
  };

  return [{ ...flaw, event: outcome.events }];
}

function explainFailedLine(
  { scenario, ensemble, monitor }: Run,
  calls: readonly LockCall[],
  { place }: ExpectationResult,
): Omit<Flaw, 'event'> | null {
  const line = scenario.lines.find((each) => each.place === place);
  const ended = calls.find(({ end }) => end?.event === monitor.outcome.events);
  if (line?.verb === 'operation' && ended !== undefined && ended.end !== null) {
    const { client, name, end } = ended;
    if (end.error !== 'OK') {
      return { isUnsafe: false, cause: LOCK_TEXT.failed(client, name, end.error, line.expect ?? []) };
    }

    const own = calls.findLast((each) => each.client === client && each.name === 'acquire')?.end?.path ?? '';
    if (isPersistent(ensemble, own)) return { isUnsafe: false, cause: LOCK_TEXT.outlivesSession(client, own) };
    return { isUnsafe: true, cause: LOCK_TEXT.succeededWithoutLock(client, name) };
  }

  const stuck = calls.find(({ client, end }) => end === null && client === awaitedClient(line));
  return stuck === undefined
    ? null
    : { isUnsafe: false, cause: describeStuckCall(stuck, calls, ensemble), call: stuck };
}

function describeStuckCall(
  { id, node, client, name, replies }: LockCall,
  calls: readonly LockCall[],
  ensemble: Ensemble,
): string {
  const { world } = ensemble;
  const watched = peek(world.parts, clientRefAt(world, node)).sequences.find(({ call }) => call === id)?.waits ?? '';
  const stuck = LOCK_TEXT.stuck(client, name);
  if (watched === '') return `${stuck} ${LOCK_TEXT.loops(replies.length, replies.at(-1))}`;

  const exists = latestZnode(ensemble, watched) !== null;
  const creator = findCreator(watched, calls);
  if (!exists || creator === undefined) return `${stuck} ${LOCK_TEXT.watches(watched, exists)}`;
  if (creator.id === id) return `${stuck} ${LOCK_TEXT.watchesOwn(watched)}`;

  const last = calls.findLast((each) => each.client === creator.client && each.name !== 'guardedSet') ?? creator;
  const isEphemeral = !isPersistent(ensemble, watched);
  return `${stuck} ${LOCK_TEXT.watches(watched, true)} ${LOCK_TEXT.owner(creator.client, last.name, last.end?.error ?? null, isEphemeral)}`;
}

/** The call of `acquire` that created the znode. The latest has the longest name, so alice-40 isn't taken for alice-4. */
function findCreator(path: string, calls: readonly LockCall[]): LockCall | undefined {
  return calls.findLast(
    ({ command, client, id }) => command.op === 'lock' && path.startsWith(`${command.path}/${tagOf(client, id)}`),
  );
}

function changedPaths(operation: Operation, op: 'setData' | 'delete'): string[] {
  const parts = operation.op === 'multi' ? operation.ops : [operation];
  return parts.flatMap((part) => (part.op === op && 'path' in part ? part.path : []));
}

function isPersistent(ensemble: Ensemble, path: string): boolean {
  return path !== '' && latestZnode(ensemble, path)?.ephemeralOwner === NO_SESSION;
}

/** The znode on the server that has applied the most. */
function latestZnode(ensemble: Ensemble, path: string): ReturnType<typeof nodeAt> {
  const { world, servers } = ensemble;
  const applied = (node: number): number => serverView(ensemble, node).lastProcessedZxid;
  const newest = servers.reduce((best, each) => (applied(each.node) > applied(best.node) ? each : best));
  return nodeAt(world.parts, newest.refs, path);
}
