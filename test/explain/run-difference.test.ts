import { expect, test } from 'vitest';
import { differenceRows } from '../../src/explain/changed-run/changed-run-text.ts';
import { findEventDifference, findRunDifference } from '../../src/explain/changed-run/difference.ts';
import { observeScenario, type RunObservation } from '../../src/explain/changed-run/observation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const observe = (script: string, head = ''): RunObservation =>
  observeScenario(parseScenario(`clients: [alice]\n${head}\nscript: [until: all serving, ${script}]`, 'run'));

test('equal runs have no difference', () => {
  expect(findRunDifference(observe('alice: create /a'), observe('alice: create /a'))).toBeNull();
});

test("other timing, another server, and a recipe's call numbers aren't another result", () => {
  const [one, other] = ['seed: 1', 'seed: 4'].map((head) => observe('alice: lock /l, alice: ls /l', head));
  expect(one!.sightings.map(({ text }) => text)).not.toEqual(other!.sightings.map(({ text }) => text));
  expect(findRunDifference(one!, other!)).toMatchObject({ kind: 'event', client: null });
});

test('a result that only one run has counts once the other has had time for it', () => {
  const differenceUntil = (until: string) =>
    findRunDifference(
      observe('alice: create /a, { alice: get /a, at: 2s }', `until: ${until}`),
      observe('alice: create /a', `until: ${until}`),
    );
  expect(differenceUntil('2500ms')).toMatchObject({ kind: 'event' });
  expect(differenceUntil('3500ms')).toMatchObject({ kind: 'client', client: 'alice', unchanged: null });
});

test('a field that the sentence leaves out is named', () => {
  const run = observe('alice: create /a');
  const sightings = run.sightings.map((each) =>
    'xid' in each.note ? { ...each, note: { ...each.note, xid: 9 } } : each,
  );
  expect(findRunDifference({ ...run, sightings }, run)).toMatchObject({
    kind: 'detail',
    changed: { text: 'create /a → created /a, with xid 9' },
    unchanged: { text: 'create /a → created /a, with xid 1' },
  });
});

test('two events with the same sentence and time are told apart by a field', () => {
  const run = observe('alice: create /a');
  const sending = (to: number): RunObservation => ({
    ...run,
    hashes: [to],
    describeEvent: () => ({ text: 's1 sends PING', details: { effect: { to } } }),
  });
  expect(findEventDifference(sending(2), sending(3), true)).toMatchObject({
    changed: { text: 's1 sends PING, with effect.to 2' },
    unchanged: { text: 's1 sends PING, with effect.to 3' },
  });
});

test.for([1000, 1001])('two events with the same sentence never get the same row (%i µs)', (atUs) => {
  const sides = { changed: { atUs: 1000, text: 's1 starts' }, unchanged: { atUs, text: 's1 starts' } };
  const [one, other] = differenceRows({ kind: 'event', client: null, isAfterShift: false, ...sides }, ['', '']);
  expect(one).not.toEqual(other);
});
