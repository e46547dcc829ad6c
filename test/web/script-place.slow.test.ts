// A place in a script carries over to an edited version of it.

import { expect, test } from 'vitest';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { currentScriptPlace, findScriptPlace, type ScriptPlace } from '../../web/worker/script-place.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, reopenRun } from '../../web/worker/session.ts';

const LINES = ['wait: 2s', 'kill: s1', 'wait: 2s', 'start: s1', 'wait: 3s'];
/** Early in the second wait. */
const PLACE = {
  lines: ['until: all serving', ...LINES],
  index: 3,
  time: 2_700_000,
  elapsedUs: 500_000,
  isFinished: false,
};

function carryOver(place: ScriptPlace | null, lines: readonly string[], head = '') {
  const session = openSession({
    text: `${head}script: [until: all serving, ${lines.join(', ')}]`,
    file: 'mine.yaml',
    event: 0,
  });
  const { to, isNew } = findScriptPlace(session, place);
  if (to !== null) moveTo(session, to);
  return { ...currentScriptPlace(session), isNew };
}

test.each([
  ['nothing changes', LINES, 3, 500_000],
  ['a line is added above it', ['wait: 1s', ...LINES], 4, 500_000],
  ['a line with its text is added above it', ['wait: 2s', ...LINES], 4, 500_000],
  ['a line above it is removed', LINES.slice(1), 2, 500_000],
  ['lines above and below it change', ['wait: 2s', 'kill: s2', 'say: Hi', 'wait: 2s', 'start: s2'], 4, 500_000],
  ['it is edited', LINES.with(2, 'wait: 5s'), 3, 500_000],
  ['it gets shorter', LINES.with(2, 'wait: 100ms'), 3, 100_000],
  ['it is gone, at the first changed line', ['wait: 1s', 'kill: s1', 'start: s1', 'wait: 3s'], 1, 0],
  ['the script ends before it', LINES.slice(0, 1), 1, 0],
])('the place is found again if %s', (_, lines, index, elapsedUs) => {
  expect(carryOver(PLACE, lines)).toMatchObject({ index, elapsedUs, isNew: false });
});

test("a line's end stays its end when the line takes longer", () => {
  const place = { ...PLACE, index: 0, elapsedUs: 1, isFinished: true };
  expect(carryOver(place, LINES, 'ensemble: { servers: 5 }\n')).toMatchObject({ index: 0, isFinished: true });
});

test('a large ensemble keeps the time instead', () => {
  const session = openSession({
    text: `ensemble: { servers: 16 }\nscript: [${PLACE.lines.join(', ')}]`,
    file: 'mine.yaml',
    event: 0,
  });
  expect(findScriptPlace(session, PLACE).to).toEqual({ jumpTo: PLACE.time });
});

test('a new script begins at its first request or fault, unless it has a `begin`', () => {
  const lines = ['wait: 1s', 'pause: s2', 'wait: 4s'];
  for (const place of [PLACE, null]) expect(carryOver(place, lines)).toMatchObject({ index: 2, isNew: true });
  expect(carryOver(null, lines, 'begin: all serving\n')).toMatchObject({ index: -1, isNew: true });
});

test('the wait for a new leader ends on the takeover, and the fate of a lost write follows', () => {
  // The old leader also tries to expire Alice's session.
  const text = `ensemble: { servers: 5 }
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s5 }]
script:
  - until: all serving
  - until: alice, bob are connected
  - alice: create /k one
  - partition: [[s4, s5, bob]]
  - { bob: set /k two, async: true }
  - until: new leader`;

  const session = openSession({ text, file: 'mine.yaml', event: 0 });
  const { moment } = startLineTrial(reopenRun(session, activeBranch(session)))(20_000).results.at(-1)!;
  moveTo(session, { jumpTo: moment!.time + 1e6 });

  const { steps } = activeBranch(session).eventLog.live;
  expect(steps.findLast(({ event }) => event <= moment!.event)?.facts.kind).toBe('established');
  expect(steps.map(({ facts }) => facts.kind)).toContain('fate');
});
