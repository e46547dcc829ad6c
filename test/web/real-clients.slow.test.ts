// Real clients in a recorded session. The page shows them like simulated ones.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { VERSION } from '../../src/base/version.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { detailRowText } from '../../src/view/inspector/details.ts';
import type { StageViewModel } from '../../src/view/stage/stage.ts';
import { clientMenu } from '../../web/panes/ensemble/menus.ts';
import { SESSION_FILE } from '../../web/protocol/export-files.ts';
import { runAgain } from '../../web/worker/counterpart.ts';
import { exportFile } from '../../web/worker/export.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { inspectSelection } from '../../web/worker/inspect.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { headEnsemble, type Session } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { expectTexts } from '../support/messages.ts';
import { NOTHING } from './moment.ts';

const TEXT = readFileSync('test/kept/lock-expired.ndjson', 'utf8');
const SECOND = 1_000_000;
const FIRST = '127.0.0.1:51806';
const OTHER = '127.0.0.1:55300';

function sessionAt(seconds: number): Session {
  const session = openSession({ text: TEXT, file: 'session' });
  moveTo(session, { time: seconds * SECOND });
  return session;
}

const stageOf = (session: Session): StageViewModel => frameAt(session, NOTHING).stage;
const namesOf = (session: Session): string[] => stageOf(session).clients.map(({ name, state }) => `${name} ${state}`);
const clientNamed = (session: Session, name: string): StageViewModel['clients'][number] =>
  stageOf(session).clients.find((client) => client.name === name)!;

test('real clients appear on the stage with a line to their server', () => {
  expect(namesOf(sessionAt(1))).toEqual([]);
  const session = sessionAt(2);
  const { clients, links } = stageOf(session);
  expect(clients).toMatchObject([
    {
      name: FIRST,
      state: 'CONNECTED',
      server: 0,
      session: '1a29812e1fc0000',
      timeoutMs: 6000,
      isReal: true,
      isCutOff: false,
    },
    { name: OTHER, state: 'CONNECTED', server: 2 },
  ]);

  expect(links.filter(({ kind }) => kind === 'client').map(({ a, b }) => [a, b])).toEqual(
    clients.map(({ server, node }) => [server, node]),
  );
});

test("real clients' requests and replies are shown in flight", () => {
  const session = sessionAt(1.55);
  const seen: string[] = [];
  for (let step = 0; step < 60; step++) {
    const { messages, clients } = stageOf(session);
    const nameOf = (node: number): string => clients.find((client) => client.node === node)?.name ?? `s${node + 1}`;
    for (const { from, to, type } of messages) {
      if (type === 'OP' || type === 'REPLY') seen.push(`${type} ${nameOf(from)} > ${nameOf(to)}`);
    }
    moveTo(session, { step: 1, node: -1 });
  }
  expect([...new Set(seen)]).toEqual([
    `OP ${FIRST} > s1`,
    `REPLY s1 > ${FIRST}`,
    `OP ${OTHER} > s3`,
    `REPLY s3 > ${OTHER}`,
  ]);
});

test('a real client leaves the stage when its session ends and keeps its identity when it reconnects', () => {
  // The client's connection is closed, and its attempt to reconnect fails.
  expect(namesOf(sessionAt(6))).toEqual([`${FIRST} AWAY`, `${OTHER} CONNECTED`, '127.0.0.1:51810 CONNECTING']);
  expect(namesOf(sessionAt(10))).toEqual([`${OTHER} CONNECTED`, '127.0.0.1:51810 CONNECTING']);
  expect(namesOf(sessionAt(14.55))).toEqual([]);
});

test("a real client's details show its session, server, ephemerals, watches, and last contact", async () => {
  const session = sessionAt(4);
  const { node } = clientNamed(session, FIRST);
  const found = inspectSelection(session, { selection: { kind: 'client', node }, isFromNarration: false });
  const rows =
    found?.kind === 'details'
      ? found.details.sections.flatMap(({ rows: some }) => some.map((row) => `${row.name}: ${detailRowText(row)}`))
      : [];

  await expectTexts('view/client-details.txt', { [FIRST]: rows });
});

test("a real client's menu offers faults for that client alone, which stay listed until ended", () => {
  const session = sessionAt(2);
  const items = clientMenu(stageOf(session), clientNamed(session, OTHER)).flat();
  const who = '0x3a29812e2480000';
  expect(items.flatMap(({ actions }) => actions)).toEqual([
    ['cut-off', who],
    ['close', who],
    ['expire', who],
  ]);

  performClick(session, JSON.stringify({ 'cut-off': who }), session.time);
  expect(stageOf(session).clients.map(({ isCutOff }) => isCutOff)).toEqual([false, true]);
  expect(stageOf(session).faults).toMatchObject([{ ends: [['let-back', who]] }]);
  performClick(session, JSON.stringify({ 'let-back': who }), session.time);
  expect(stageOf(session).faults).toEqual([]);
});

test('a partition puts real clients on the same side as the outside world', () => {
  const { islands, clients } = stageOf(sessionAt(3));
  expect(islands).toEqual([[0], [1, 2, ...clients.map(({ node }) => node)]]);
});

test("a recorded session is saved with the user's actions and replays them", () => {
  const session = sessionAt(2);
  performClick(session, JSON.stringify({ expire: FIRST }), session.time);
  moveTo(session, { time: 5 * SECOND });
  const saved = parseScenarioOrRecording(exportFile(session, SESSION_FILE), 'saved');
  // The original is from 0.1.0, which had no limit on requests.
  expect(saved.session?.head).toMatchObject({ version: VERSION, zoo: { juteMaxBuffer: 2 ** 31 - 1 } });

  const { scenario, options } = saved;
  const run = openRun(scenario, options);
  runToEnd(run);
  expect(hashText(run.ensemble.world.hash)).toBe(hashText(headEnsemble(session).world.hash));
});

test('a recorded session can be rerun with other bugs and has a readable description', () => {
  const session = sessionAt(2);
  expect(runInfo(session).recorded).toMatchObject({
    version: '0.1.0',
    connections: 5,
    inputs: 34,
    scenario: 'name: three servers\ntiming: simple\n',
  });

  runAgain(session, { seed: '2', overrides: { preset: '3.8.0' } }, () => undefined);
  expect(session.branches[1]?.run).toMatchObject({ seed: '2', preset: '3.8.0' });
  for (const name of ['shiviz.log', 'trace.ndjson', 'space-time.svg'] as const) {
    expect(exportFile(session, name)).toContain('s1');
  }
});

test("a recorded session's link of any length replays in the CLI, including manual actions", async () => {
  const clicks = [{ after: 724, at: 1_628_400, line: `{"cut-off":"${FIRST}"}` }];
  const fragment = await writeFragment({
    scenario: { text: TEXT },
    choices: { seed: '1' },
    clicks,
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: null,
  });

  const { code, out } = await zablab(['run', fragment]);
  expect(code).toBe(0);
  expect(out).toContain(` ${FIRST} is cut off from all servers`);
  expect(out).toContain(`${OTHER} receives watch event NodeDeleted`);
});

test('an application appears on its own side of a partition, and its faults can be ended', () => {
  const session = openSession({ text: readFileSync('test/kept/applications.ndjson', 'utf8'), file: 'session' });
  const seen = new Set<string>();
  for (let ms = 0; ms < 9000; ms += 100) {
    moveTo(session, { time: ms * 1000 });
    const { islands, clients, faults } = stageOf(session);
    const nameOf = (node: number): string => clients.find((client) => client.node === node)?.name ?? `s${node + 1}`;
    seen.add(islands.map((side) => [...new Set(side.map(nameOf))].sort().join(' ')).join(' | '));
    for (const { title, detail, ends } of faults) {
      if (!seen.has(`${title} ${detail}`)) {
        for (const [verb, value] of ends) {
          parseLiveLine(headEnsemble(session), JSON.stringify({ [verb]: value }), 'chip');
        }
      }
      seen.add(`${title} ${detail}`);
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['alice other s1 s2 | s3 w', 'Cut w | s1 s2', 'Paused w', 'Link s1 → other, 20 ms']),
  );
});

test("an application's expiry is explained by the partition that stranded it", async () => {
  const { out } = await zablab(['run', 'test/kept/applications.ndjson', '--client', 'w']);
  expect(out).toContain('the network is partitioned into {s3, w} and the rest; w is with s3');
});
