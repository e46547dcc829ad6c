// Hunts of applications: what they inject, what they find, and what their counterexamples keep.

import { expect, test } from 'vitest';
import { classicMistakes, correctApplications, plantedMistakes } from '../../../src/cli/bench/application-mistakes.ts';
import { explainViolation } from '../../../src/explain/explain-violation.ts';
import { earliestViolation, runToCompletion } from '../../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { continueAtRandom } from '../../../src/search/from-script/random-continuation.ts';
import { playScript } from '../../../src/search/from-script/starting-point.ts';
import { runSeedRange } from '../../../src/search/hunt/campaign.ts';
import { startFaultSearch } from '../../../src/search/hunt/fault-search.ts';
import { applyFaultSearchResult } from '../../../web/worker/apply-fault-search.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { openSession } from '../../../web/worker/perform-action.ts';
import { runText, scenarioWith } from '../../programs/run-program.ts';
import { everyNth } from '../../support/sample.ts';
import { NOTHING } from '../../web/moment.ts';

function firstRepro(script: string, mutations: readonly string[] = []): string {
  const settings = {
    preset: 'fixed',
    mutations,
    without: [],
    strategy: 'full',
    properties: [],
    ensemble: null,
    script,
  } as const;
  for (const { find } of runSeedRange(settings, 1, 60)) if (find !== null) return find.repro ?? '';
  throw new Error('nothing found');
}

function explain(text: string) {
  const { run, result } = runText(text);
  return runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!));
}

test.for(everyNth([0, 1, 2, 3, 4], 5, 1))(
  'classic mistake %i is found and blamed on the application, and its faults are harmless with the safeguard',
  { tags: ['release'] },
  (i) => {
    const repro = firstRepro(classicMistakes()[i]!);
    const { blame, steps } = explain(repro);
    expect(blame).toMatch(/^The application broke its rule/);
    expect(steps.some(({ kind }) => kind === 'fault')).toBe(true);
    expect(steps.some(({ place }) => place !== null)).toBe(true);
    expect(runText(repro.replace(/^(options: .*)false/m, '$1true')).violation).toBeNull();
  },
);

test("a bug of ZooKeeper isn't blamed on the application", () => {
  expect(explain(firstRepro(correctApplications()[0]!, ['ephemerals-not-deleted'])).blame).toMatch(
    /^ZooKeeper broke its rule/,
  );
});

test("the benchmark's planted mistakes need a fault", () => {
  expect(plantedMistakes().flatMap((text) => runText(text, { untilUs: 8_000_000 }).violation ?? [])).toEqual([]);
});

const IDLE = 'export async function idle(zk) {}';
const CLIENTS = [
  { name: 'safe', run: 'idle', faults: [] },
  { name: 'sleepy', run: 'idle', faults: ['pause'] },
  { name: 'pool', count: 3, run: 'idle', faults: ['crash'], spare: 1 },
];

test('a hunt injects only the faults that a client allows, sends no requests, and leaves only spares down', () => {
  const start = playScript(parseScenario(scenarioWith(IDLE, { clients: CLIENTS }), 'test'), {});
  const lines = new Set<string>();
  for (let seed = 1; seed <= 25; seed++) {
    const { clicks, violation } = continueAtRandom(start, seed, { strategy: 'full', properties: [] });
    expect(violation).toBeNull();
    expect(clicks.at(-1)).toHaveProperty('recover');
    for (const { at: _, ...line } of clicks) lines.add(JSON.stringify(line).replaceAll(/[\d"{}]/g, ''));
  }

  const onClients = [...lines].filter(
    (line) => /safe|sleepy|pool/.test(line) && !/^(?:isolate|link|cut|mend):/.test(line),
  );
  expect(onClients.sort()).toEqual([
    'kill:pool',
    'pause:sleepy',
    'recover:all except pool',
    'resume:sleepy',
    'start:pool',
  ]);
});

test('chaos injects only the faults that a client allows', () => {
  const { notes, run } = runText(
    scenarioWith(IDLE, { clients: CLIENTS, script: [{ chaos: { every: '500ms' } }, { wait: '40s' }] }),
  );
  const faults = notes.flatMap((note) => {
    if (note.type !== 'acted' || ['start', 'resume'].includes(note.action.type)) return [];
    const target = 'client' in note.action ? note.action.client : note.action;
    const client = run.ensemble.clients.find(({ node }) => 'node' in target && node === target.node);
    return client === undefined ? [] : `${note.action.type} ${client.name.replace(/\d/, '')}`;
  });
  expect([...new Set(faults)].sort()).toEqual(['kill pool', 'pause sleepy']);
});

test("the workbench's search finds an application's bug, and keeps the recovery phase", { tags: ['release'] }, () => {
  const text = classicMistakes()[1]!;
  const scenario = parseScenario(text, 'app');
  const from = playScript(scenario, {}).simulation.ensemble.world.events;
  const { search, steps } = startFaultSearch(scenario, {}, from);
  runToCompletion(steps);
  const { event, clicks } = search.found!;
  expect(clicks.map(({ line }) => line.replace(/\d/, ''))).toEqual(['{"kill":"provider"}', '{"recover":"all"}']);
  const session = openSession({ text, file: 'app', event: from });
  applyFaultSearchResult(session, { event: from, clicks, until: event }, () => {});
  expect(frameAt(session, NOTHING).invariants.first).toMatchObject({ id: 'I-APP', event });
});

test("the workbench's search shortens a pause to little more than the session timeout", { tags: ['release'] }, () => {
  const { search, steps } = startFaultSearch(parseScenario(classicMistakes()[0]!, 'app'), {}, null);
  runToCompletion(steps);
  expect(search.found!.clicks.at(-1)!.at).toBeLessThan(13_000_000);
});
