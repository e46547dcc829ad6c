// Compares each property with its slow reference implementation on random runs. Both must find the same violation at
// the same event.

import { expect, test } from 'vitest';
import { PROPERTY_IDS, type PropertyId } from '../../src/properties/catalog.ts';
import { copyChecker, currentPropertyReports, checkNote, checkDeadlines } from '../../src/properties/checker.ts';
import { firstEvents } from '../support/property-oracles.ts';
import { sayRandomNotes } from '../support/random-notes.ts';
import { makeNotedRun } from '../support/scripted-notes.ts';

/** Properties that need a meaningful history, which random notes do not form. Each has its own tests. */
const OF_HISTORIES: readonly PropertyId[] = [
  'I-LIN',
  'I-SYNC',
  'I-DUR',
  'I-REF',
  'I-CAUSE',
  'I-RULE',
  'I-SPEC',
  'I-WORK',
  'I-APP',
  'I-TIME',
  'I-STUCK',
  'I-LEASE',
  'I-PREM',
];
const OWN_IDS = PROPERTY_IDS.filter((id) => !OF_HISTORIES.includes(id));
const RUNS = 300;
const WITHIN_US = 300_000;

test('on random runs, every invariant finds the same violation at the same event as its reference implementation', () => {
  const violated = new Map<string, number>();
  const exercised = new Map<string, number>();
  for (let seed = 1; seed <= RUNS; seed++) {
    const run = makeNotedRun({ properties: OWN_IDS, live: { withinUs: WITHIN_US } });
    sayRandomNotes(run, seed, 40);
    const oracles = firstEvents(run.notes, run.servers, WITHIN_US);
    for (const { id, violation, count } of currentPropertyReports(run.checker)) {
      expect({ seed, id, event: violation?.event ?? null }).toEqual({ seed, id, event: oracles.get(id) ?? null });
      if (violation !== null) violated.set(id, (violated.get(id) ?? 0) + 1);
      if (count > 0 && violation === null) exercised.set(id, (exercised.get(id) ?? 0) + 1);
    }
  }

  // Each property must be violated in some runs and hold in others. Otherwise the comparison would prove nothing.
  expect(OWN_IDS.filter((id) => (violated.get(id) ?? 0) < 1)).toEqual([]);
  expect(OWN_IDS.filter((id) => (exercised.get(id) ?? 0) < 2 && id !== 'I-BOOT')).toEqual([]);
});

test("a forked checker behaves like the original, and neither sees the other's notes", () => {
  for (let seed = 1; seed <= 40; seed++) {
    const run = makeNotedRun({ live: { withinUs: WITHIN_US } });
    sayRandomNotes(run, seed, 40);
    const half = Math.floor(run.notes.length / 2);
    const first = makeNotedRun({ live: { withinUs: WITHIN_US } }).checker;
    for (const { note, where } of run.notes.slice(0, half)) {
      checkDeadlines(first, where);
      checkNote(first, note, where);
    }

    const before = currentPropertyReports(copyChecker(first));
    const fork = copyChecker(first);
    for (const { note, where } of run.notes.slice(half)) {
      checkDeadlines(fork, where);
      checkNote(fork, note, where);
    }

    expect(currentPropertyReports(first)).toEqual(before);
    expect(currentPropertyReports(fork)).toEqual(currentPropertyReports(run.checker));
    for (const { note, where } of run.notes.slice(half)) {
      checkDeadlines(first, where);
      checkNote(first, note, where);
    }

    expect(currentPropertyReports(first)).toEqual(currentPropertyReports(run.checker));
  }
});
