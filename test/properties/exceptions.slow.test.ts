import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import { checkDeadlines, checkEndOfRun, checkNote, firstViolation, makeChecker } from '../../src/properties/checker.ts';
import { makeWorldReader } from '../../src/properties/ensemble-reader.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { change, EXCEPTIONS, script, type Alteration } from './exceptions.ts';

function violation(id: PropertyId, text: string, { note: alter = (note) => note, reader, spec }: Alteration) {
  const run = openRun(parseScenario(text, id));
  const { ensemble } = run;
  const { liveWithin: withinUs } = run.scenario.document;
  const checker = makeChecker(ensemble, {
    properties: [id],
    ...(withinUs === undefined ? {} : { live: { withinUs } }),
  });

  const assumed = { ...ensemble.spec, ...spec?.(ensemble.spec) };
  checker.state.ghost.reader = {
    ...makeWorldReader(ensemble, checker.state.ghost),
    spec: assumed,
    specOf: () => assumed,
    specsServing: () => [assumed],
    ...reader,
  };

  let foundInEvent: unknown = null;
  runToEnd(run, ({ world: { record } }) => {
    const where = { event: record.id, at: record.at, node: record.node };
    const exit = record.isExit ? [{ type: 'node-down', how: 'exit', why: 'processor-failed' } as const] : [];
    checkDeadlines(checker, where);
    for (const note of [...notesOf(record), ...exit].flatMap(alter)) checkNote(checker, note, where);
    for (const { property, slot } of checker.watchers) {
      foundInEvent ??= property.onEvent!(
        checker.state,
        ensemble,
        slot === null ? undefined : checker.state.memories[slot]?.value,
      );
    }
  });

  checkEndOfRun(checker, { event: ensemble.world.events, at: ensemble.world.now, node: -1 });
  return firstViolation(checker) ?? foundInEvent;
}

test.for(EXCEPTIONS)('%s: "%s" is excused only if "%s"', ([id, , , scenario, ...outside]) => {
  expect(violation(id, scenario, {})).toBeNull();
  for (const alteration of outside) expect(violation(id, scenario, alteration)).not.toBeNull();
});

/** Alice writes once the ensemble has settled, while s2's restart still counts as recent. */
const afterFault = (head = '') =>
  script(['kill: s2', 'start: s2', 'wait: 20s', 'alice: set /a 1', 'alice: set /a 2'], head);
const isLastWrite = (note: { operation: { op: string }; result: unknown }) =>
  JSON.stringify(note.result).includes('"version":2');
const failsWith = (error: string) => change('client-returned', (note) => (isLastWrite(note) ? { error } : {}));
const thenSees = (fields: object) =>
  change('client-returned', (note) => (isLastWrite(note) ? [{}, { server: 0, ...fields }] : {}));

test.for([
  ['SESSIONMOVED', failsWith('SESSIONMOVED')],
  ['SESSIONEXPIRED', failsWith('SESSIONEXPIRED')],
  [
    'the end of a connection that has worked since',
    thenSees({ type: 'client-state', state: 'CONNECTING', why: 'eof' }),
  ],
] as const)('neither a recent fault nor a limit on requests excuses %s', ([, alteration]) => {
  for (const head of ['', 'ensemble: { request_throttle_max_requests: 5 }']) {
    expect(violation('I-CAUSE', afterFault(head), {})).toBeNull();
    expect(violation('I-CAUSE', afterFault(head), alteration)).not.toBeNull();
  }
});

test('only a local session that cannot be upgraded excuses EPHEMERALONLOCALSESSION', () => {
  const isReported = (settings: string): boolean =>
    violation(
      'I-CAUSE',
      script(['alice: set /a 1', 'alice: set /a 2'], `ensemble: { ${settings} }`),
      failsWith('EPHEMERALONLOCALSESSION'),
    ) !== null;
  const local = 'localSessionsEnabled: true';
  expect(['', `${local}, localSessionsUpgradingEnabled: true`, local].map(isReported)).toEqual([true, true, false]);
});

test('a learner may leave over an older configuration only if its own is outdated', () => {
  const leaves = { type: 'left-role', role: 'FOLLOWING', why: 'config-older', operands: [] };
  const alteration = change('delivered', ({ txn }) => (JSON.stringify(txn.body).includes('"/b"') ? [{}, leaves] : {}));
  expect(violation('I-CAUSE', script(['alice: create /b']), alteration)).toMatchObject({ kind: 'lost-role' });
});

test("a stopped tracker's expiry doesn't justify a close", () => {
  const asLate = change('session-expired', () => ({ isLate: true }));
  expect(JSON.stringify(violation('I-REF', script(['kill: alice', 'wait: 15s']), asLate))).toContain('unasked-close');
});
