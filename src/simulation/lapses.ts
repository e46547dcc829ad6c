/**
 * A lapse is something that a script says, but that didn't happen: a fault that never fired, or a write to a znode that
 * never existed. It fails the run, although no expectation covers it.
 */

import { notesOf } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { endingOf } from '../measurements/requests.ts';
import type { CommittedHistory } from '../properties/ghost/applied-history.ts';
import { itemAt } from '../properties/ghost/chunked-list.ts';
import type { Scenario, ScriptLine } from '../scenario/parse-scenario.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { bodyOf, type TxnBody } from '../zookeeper/server/tree/txn-body.ts';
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

/** Fails a line whose write has just found its znode missing. Call it before the expectations forget the call. */
export function checkSetupWrites(
  outcome: ExpectationState,
  { lines }: Scenario,
  ensemble: Ensemble,
  committed: CommittedHistory,
): void {
  const hasHadFault = outcome.oldEpoch !== null;
  if (outcome.excusesLapses || hasHadFault || outcome.calls.size === 0) return;

  for (const note of notesOf(ensemble.world.record)) {
    if (note.type !== 'client-returned' && note.type !== 'client-sequence-done') continue;

    const { error } = endingOf(note, true);
    const line = error === 'NONODE' ? lines[outcome.calls.get(note.call) ?? -1] : undefined;
    if (line === undefined || !isUncheckedReply(line, note)) continue;

    const path = findWrittenZnode(ensemble, note);
    if (path === null || hasExisted(committed, path)) continue;

    const parent = findMissingParent(ensemble, lines, line, note);
    const found = `got NONODE, because ${parent?.reason ?? `${path} doesn't exist`}`;
    const advice = {
      text: parent?.advice ?? 'Create it first, or add "expect: NONODE"',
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
function isUncheckedReply(line: ScriptLine, { type }: Reply): boolean {
  if (line.verb !== 'operation' || line.expect !== undefined) return false;
  return isSequence(line.operation) === (type === 'client-sequence-done');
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
