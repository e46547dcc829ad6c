/**
 * A lapse is something that a script says, but that didn't happen: a fault that never fired, or a write to a znode that
 * never existed. It fails the run, although no expectation covers it.
 */

import { notesOf } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { endingOf, requestKey } from '../measurements/requests.ts';
import type { MeasurementState } from '../measurements/state.ts';
import type { CommittedHistory } from '../properties/ghost/applied-history.ts';
import { itemAt } from '../properties/ghost/chunked-list.ts';
import type { Scenario, ScriptLine } from '../scenario/parse-scenario.ts';
import { mayCreate } from '../scenario/paths.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { isWorkloadCall } from '../zookeeper/client/workload.ts';
import { bodyOf, type TxnBody } from '../zookeeper/server/tree/txn-body.ts';
import { scriptStateOf } from './driver.ts';
import { expectedViolations, type ExpectationResult, type ExpectationState } from './outcome.ts';
import { findMissingParent, findWrittenZnode, type Reply } from './warnings/missing-parents.ts';
import { listUnfiredFaults } from './warnings/unfired-faults.ts';
import { lineBefore } from './warnings/warning.ts';

/**
 * Whether some of the scenario's lines are meant to go wrong. Nobody wrote a counterexample's, and a bug's scenario
 * runs with and without its bug.
 */
export function isStaged(scenario: Scenario): boolean {
  return scenario.document.traceHash !== undefined || expectedViolations(scenario).length > 0;
}

/** Returns a failure for each of the script's faults that hasn't fired. Call it once the run has ended. */
export function unfiredFaultResults(
  outcome: ExpectationState,
  scenario: Scenario,
  { world }: Ensemble,
): ExpectationResult[] {
  // A lesson's steps continue its script.
  if (outcome.excusesLapses || scenario.document.beats !== undefined) return [];

  return listUnfiredFaults(scenario, outcome.account, world).flatMap(({ line, reason, advice }) => {
    if (line === null || outcome.decided.some(({ ok, place }) => !ok && place === line.place)) return [];

    const remedy = { text: advice ?? `If that's intended, add "optional: true"`, lines: [] };
    return { ...lapseResult(line, `never fired, because ${reason}`, remedy), isUnfired: true };
  });
}

/**
 * Fails a line whose write has just found its znode missing. Call it before the measurements and the expectations
 * forget the call.
 */
export function checkSetupWrites(
  { outcome, measurements }: { readonly outcome: ExpectationState; readonly measurements: MeasurementState },
  scenario: Scenario,
  ensemble: Ensemble,
  committed: CommittedHistory,
): void {
  if (outcome.excusesLapses) return;

  for (const note of notesOf(ensemble.world.record)) {
    if (note.type !== 'client-returned' && note.type !== 'client-sequence-done') continue;
    if (endingOf(note, true).error !== 'NONODE') continue;

    const path = findWrittenZnode(ensemble, note);
    if (path === null) continue;

    const line = isWorkloadCall(note.call)
      ? findWorkloadLine(scenario, ensemble, measurements, note)
      : findUncheckedLine(scenario, outcome, note);
    if (line === undefined) continue;

    // A fault can keep a create from succeeding, and a workload can overtake it.
    const isWorkload = line.verb === 'workload';
    const mayBeLate = isWorkload || outcome.oldEpoch !== null;
    const hasOtherClients = outcome.lastEntry > 0 || ensemble.outside !== null;
    if (mayBeLate && (hasOtherClients || mayCreate(scenario, path))) continue;

    const isKnown = isWorkload && outcome.decided.some(({ ok, place }) => !ok && place === line.place);
    if (isKnown || hasExisted(committed, path)) continue;

    const parent = isWorkload ? null : findMissingParent(ensemble, scenario.lines, line, note);
    const found = `got NONODE, because ${parent?.reason ?? `${path} doesn't exist`}`;
    const advice = {
      text: parent?.advice ?? (isWorkload ? 'Create it first' : 'Create it first, or add "expect: NONODE"'),
      lines: (parent?.added ?? []).map((text) => lineBefore(line, text)),
    };
    outcome.decided.push(lapseResult(line, found, advice));
  }
}

function lapseResult(
  { text, place }: ScriptLine,
  found: string,
  advice: NonNullable<ExpectationResult['advice']>,
): ExpectationResult {
  return { text, place, ok: false, found, mismatch: `It ${found}. ${advice.text}`, advice };
}

/** A sequence's requests have its call's ID too, but only its end is the line's reply. */
function findUncheckedLine({ lines }: Scenario, { calls }: ExpectationState, reply: Reply): ScriptLine | undefined {
  const line = lines[calls.get(reply.call) ?? -1];
  if (line?.verb !== 'operation' || line.expect !== undefined) return undefined;
  return isSequence(line.operation) === (reply.type === 'client-sequence-done') ? line : undefined;
}

/** Returns the latest line that gave the request's workload its commands. */
function findWorkloadLine(
  { lines }: Scenario,
  { world }: Ensemble,
  { waiting }: MeasurementState,
  reply: Reply,
): ScriptLine | undefined {
  const request = waiting.get(requestKey(world.record.node, reply.call));
  if (request === undefined || request.isSequence !== (reply.type === 'client-sequence-done')) return undefined;

  return lines.slice(0, scriptStateOf(world).line + 1).findLast((line) => {
    if (line.verb !== 'workload' || line.value.do === undefined) return false;
    const { as, clients } = line.value;
    return as === undefined ? clients.includes(request.workload) : as === request.workload;
  });
}

function hasExisted(committed: CommittedHistory, path: string): boolean {
  for (let i = 0; i < committed.length; i++) {
    const txn = itemAt(committed, i);
    if (txn !== undefined && listChangedPaths(bodyOf(txn)).includes(path)) return true;
  }
  return false;
}

function listChangedPaths(body: TxnBody): readonly string[] {
  if (body.type === 'multi') return body.txns.flatMap(listChangedPaths);
  if (body.type === 'closeSession') return body.paths2Delete;
  return 'path' in body ? [body.path] : [];
}
