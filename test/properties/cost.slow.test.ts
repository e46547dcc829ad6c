// Prints the cost of checking all properties, with 5 servers under a write load.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import { firstViolation, checkNote } from '../../src/properties/checker.ts';
import {
  broadcast,
  committed,
  connect,
  delivered,
  digest,
  logged,
  makeNotedRun,
  makeTxn,
  replied,
  returned,
  startEnsemble,
  z,
} from '../support/scripted-notes.ts';

const WRITES = 20_000;
const CLIENT = 5;

test('benchmark: time to check one note under a write load', () => {
  const run = makeNotedRun({ servers: 5, clients: 1 });
  startEnsemble(run);
  connect(run, CLIENT, 1);
  const notes = [];
  for (let counter = 1; counter <= WRITES; counter++) for (const note of notesOfWrite(counter)) notes.push(note);
  const started = performance.now();
  const where = { event: 0, at: run.at, node: 0 };
  for (const { node, note } of notes) {
    where.event += 1;
    where.node = node;
    checkNote(run.checker, note, where);
  }

  const nanoseconds = ((performance.now() - started) * 1e6) / notes.length;
  console.log(`${notes.length} notes of ${WRITES} writes, ${nanoseconds.toFixed(0)} ns each`);
  expect(firstViolation(run.checker)).toBe(null);
});

function notesOfWrite(counter: number): { readonly node: number; readonly note: EventNote }[] {
  const zxid = z(1, counter);
  const txn = makeTxn(zxid, { cxid: counter });
  const followers = [1, 2, 3, 4];
  const all = (...notes: readonly EventNote[]) =>
    [0, ...followers].flatMap((node) => notes.map((note) => ({ node, note })));
  return [
    { node: 0, note: broadcast(txn) },
    ...all(logged(txn), { type: 'log-synced', zxid }),
    { node: 0, note: committed(txn) },
    ...all(digest(zxid, txn.digest), delivered(txn)),
    { node: 1, note: replied(zxid, { xid: counter, txnZxid: zxid }) },
    { node: CLIENT, note: returned(zxid, { xid: counter, call: counter }) },
  ];
}
