// Clicks: manual actions become part of a scenario's file, and the file reproduces the run in which they were made.

import { describe, expect, test } from 'vitest';
import { formatClick, replaceClicksSection, type ManualAction } from '../../src/scenario/click.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import { readClicks } from '../../src/simulation/parse-line.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { expectAnswers, refusalOf } from '../support/messages.ts';
import { NOTHING, scenarioText, sessionAt } from '../web/moment.ts';

/** The text that `sessionAt` opens. */
const FIRST_STEPS = withSimpleTiming(scenarioText('basics/first-steps'));

const head = 'name: x\nclients: [alice]\n';
const run = (text: string, clicks: readonly ManualAction[] = []): RunResult =>
  runToEnd(openRun(parseScenario(text, 'x.yaml'), { entries: readClicks(clicks) }));

/** Makes a run as a user does in the page: advances by time and by single events, with actions in between. */
function clickedSession() {
  const session = sessionAt('basics/first-steps', 500);
  performClick(session, '{"cut":"s1 <> s3"}', 0);
  moveTo(session, { time: 3_000_000 });
  performClick(session, '{"alice":"create /again \\"a b\\""}', 3_000_500);
  moveTo(session, { step: 1, node: -1 });
  moveTo(session, { step: 1, node: -1 });
  performClick(session, '{"kill":"s1, s2"}', 0);
  moveTo(session, { time: 4_000_000 });
  performClick(session, '{"start":["s1","s2"]}', 4_000_000);
  moveTo(session, { time: 9_000_000 });
  return session;
}

test("a file with a run's clicks reproduces the run event for event, matching the page and a link", () => {
  const session = clickedSession();
  const { cursor } = frameAt(session, NOTHING);
  const text = replaceClicksSection(FIRST_STEPS, clicksOf(activeBranch(session)));
  const again = openSession({ text, file: 'again', event: cursor.event });
  expect(frameAt(again, NOTHING).cursor).toMatchObject({ event: cursor.event, hash: cursor.hash });
  expect(clicksOf(activeBranch(again))).toEqual(clicksOf(activeBranch(session)));
  const byFile = run(text);
  expect(run(FIRST_STEPS, clicksOf(activeBranch(session)))).toEqual(byFile);
  moveTo(again, { event: byFile.events });
  expect(frameAt(again, NOTHING).cursor.hash).toBe(byFile.traceHash);
});

test('clicks are preserved when an edit changes the run, so the original run can be restored', () => {
  const session = clickedSession();
  const { cursor } = frameAt(session, NOTHING);
  const text = replaceClicksSection(FIRST_STEPS, clicksOf(activeBranch(session)));
  const without = openSession({
    text: text.replace('cut: s1 <> s3', 'cut: s1 <> s3, off: true'),
    file: 'without',
    event: cursor.event,
  });

  expect(frameAt(without, NOTHING).cursor.hash).not.toBe(cursor.hash);
  const [cut, ...others] = clicksOf(activeBranch(without));
  expect(JSON.parse(cut!.line)).toEqual({ cut: 's1 <> s3', off: 'true' });
  expect(others).toEqual(clicksOf(activeBranch(session)).slice(1));
});

test('a run continues for two seconds after its last click', () => {
  const script = `${head}script:\n- wait: 1s\n`;
  expect(run(script).virtualUs).toBeLessThan(3_100_000);
  const { ok, virtualUs } = run(`${script}clicks:\n- { at: 5s, kill: s1 }\n`);
  expect(virtualUs).toBeGreaterThan(6_000_000);
  expect(virtualUs).toBeLessThan(7_100_000);
  expect(ok).toBe(true);
});

test("a click happens at its recorded time even if the run's events have changed", () => {
  const clicks = 'clicks:\n- { at: 3s, after: 400, kill: s1 }\n- { at: 3.5s, after: 999999, start: s1 }\n';
  const { servers, ok } = run(`${head}seed: 77\nensemble: { servers: 5 }\nuntil: 8s\n${clicks}`);
  expect(ok).toBe(true);
  expect(servers.every(({ state }) => state === 'FOLLOWING' || state === 'LEADING')).toBe(true);
});

test('clicks and script lines marked off are skipped', () => {
  const text = (off: string) =>
    `${head}script:\n- until: all serving\n- { kill: s1${off} }\n- wait: 1s\nclicks:\n- { at: 3s, after: 1, kill: s2${off} }\n`;
  const stateOf = ({ servers }: RunResult) => servers.filter(({ state }) => state === 'down').length;
  expect(stateOf(run(text('')))).toBe(2);
  expect(stateOf(run(text(', off: false')))).toBe(2);
  expect(stateOf(run(text(', off: true')))).toBe(0);
});

test('using a name defined by a line that is off fails an expectation', () => {
  const { ok, expectations } = run(
    `${head}script:\n- until: all serving\n- { kill: leader, as: old, off: true }\n- start: old\n`,
  );
  expect(ok).toBe(false);
  expect(expectations.filter((each) => !each.ok)).toMatchObject([
    { text: 'start: old', found: expect.stringContaining('old') },
  ]);
});

test('a click that has no target or comes after the run ends fails an expectation', () => {
  const { ok, expectations } = run(`${head}until: 2s\nclicks:\n- { at: 0s, kill: leader }\n- { at: 9s, kill: s1 }\n`);
  expect(ok).toBe(false);
  expect(expectations.filter((each) => !each.ok)).toMatchObject([
    { text: 'kill: leader', found: expect.stringContaining('no server or client matches'), place: { line: 5 } },
    { text: 'kill: s1', found: expect.stringContaining('ended'), place: { line: 6 } },
  ]);
});

test('an invalid click is reported with its location', async () => {
  const lines = [
    '- kill: s1',
    '- { at: 1s, wait: 1s }',
    '- { at: 1s, kill: s1, as: old }',
    '- { at: 1s, after: -1, kill: s1 }',
    '- { at: 1s, kill: s9 }',
    '- { at: 1s, bob: get /a }',
  ];
  const refused = lines.map(async (what) => ({
    what,
    answer: await refusalOf(() => openRun(parseScenario(`${head}clicks:\n${what}\n`, 'x'))),
  }));
  await expectAnswers('scenario/clicks-refused.txt', await Promise.all(refused));
});

test('a scenario with clicks cannot be explored, because exploration has no clock', () => {
  expect(() => openRun(parseScenario(`${head}clicks:\n- { at: 1s, kill: s1 }\n`, 'x'), { open: true })).toThrow(
    '"clicks"',
  );
});

describe('writing clicks into a scenario file', () => {
  const click: ManualAction = { at: 2_345_678, after: 650, line: '{"kill":"s3"}' };

  test.for([
    ['at its end', 'name: x\n', 'name: x\nclicks:\n  - { at: 2345.678ms, after: 650, kill: s3 }\n'],
    [
      'behind a last line without an end',
      'name: x',
      'name: x\nclicks:\n  - { at: 2345.678ms, after: 650, kill: s3 }\n',
    ],
    [
      'in place of those before',
      'clicks: # old\n  - { at: 1s, kill: s1 }\n\n  - at: 2s\n    kill: s2\n\n# what must come of it\nexpect: [no leader]\n',
      'clicks:\n  - { at: 2345.678ms, after: 650, kill: s3 }\n\n# what must come of it\nexpect: [no leader]\n',
    ],
    [
      'in place of an empty list',
      'clicks: []\nname: x\n',
      'clicks:\n  - { at: 2345.678ms, after: 650, kill: s3 }\nname: x\n',
    ],
    ['also where the text is no YAML', '{{{', '{{{\nclicks:\n  - { at: 2345.678ms, after: 650, kill: s3 }\n'],
  ])('%s', ([, text, expected]) => {
    expect(replaceClicksSection(text!, [click])).toBe(expected);
  });

  test('an empty list removes the existing clicks', () => {
    expect(replaceClicksSection(replaceClicksSection('name: x\n', [click]), [])).toBe('name: x\n');
  });

  test.for([
    '{"alice":"create /a \\"b: c # d\\""}',
    '{"partition":[["s1","alice"],["s2"]]}',
    '{"drop":{"type":"PROPOSAL","from":"s3","times":"2"}}',
    '{"cut":"s1 > s3","off":"true"}',
    '{"alice":"set /a \\"\\u2028 é \\u0001\\""}',
  ])('a written click parses back unchanged: %s', (line) => {
    const { clicks } = parseScenario(`${head}clicks:\n- ${formatClick({ ...click, line })}\n`, 'x');
    expect(clicks.map(({ at, after, written }) => ({ at, after, line: written }))).toEqual([
      { ...click, line: JSON.stringify(JSON.parse(line)) },
    ]);
  });
});
