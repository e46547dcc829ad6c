// Walks of applications, the cuts of random runs, and what a hunt says that it didn't try.

import { expect, test } from 'vitest';
import { raceMistakes } from '../../../src/cli/bench/application-mistakes.ts';
import { runToCompletion } from '../../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { continueAtRandom } from '../../../src/search/from-script/random-continuation.ts';
import { playScript } from '../../../src/search/from-script/starting-point.ts';
import { hasWalks, walkApplication } from '../../../src/search/from-script/walk/batch.ts';
import { makeSeedRunner, type HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { runChunk } from '../../../src/search/hunt/chunk.ts';
import { startFaultSearch } from '../../../src/search/hunt/fault-search.ts';
import { describeFindings, mergeFindings } from '../../../src/search/hunt/program-findings.ts';
import { runText, scenarioWith } from '../../programs/run-program.ts';

const SETTINGS: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'full',
  properties: [],
  ensemble: null,
};

const startOf = (text: string) => playScript(parseScenario(text, 'test'), {});
const verbsOf = (clicks: readonly object[] = []) => clicks.map((click) => Object.keys(click)[1]);

function walk(text: string) {
  const walks = walkApplication(startOf(text), 16, { properties: [], runEvents: 0 });
  for (let step = walks.next(); ; step = walks.next()) if (step.done === true) return step.value;
}

/** The reporter's write only does harm if it's late, and the monitor has lost touch meanwhile. */
const LATE_WRITE = scenarioWith(
  `export async function reporter(zk) {
    zk.onCall(() => true);
    await zk.create('/status', 'up').catch(() => {});
    for (;;) {
      await zk.sleep(1000);
      const found = await zk.get('/status').catch(() => null);
      const stat = found && (await zk.set('/status', 'up').catch(() => null));
      zk.assert(!stat || stat.version === found.stat.version + 1, 'overwrote a mark');
    }
  }
  export async function monitor(zk) {
    for (;;) {
      await zk.sleep(900);
      await zk.call('reporter', 'ping', 200).catch(() => zk.set('/status', 'down').catch(() => {}));
    }
  }`,
  { clients: ['reporter', 'monitor'].map((name) => ({ name, run: name, timeout: '4s', faults: [] })) },
);

test('a walk holds a write until a provoked write has overtaken it, and its seed repeats it in any runner', () => {
  const runSeed = makeSeedRunner({ ...SETTINGS, script: LATE_WRITE });
  const { find } = runSeed(16);

  expect(find?.repro).toMatch(/hold: .*reporter[^]*cut: .*monitor <> reporter[^]*release: [^]*recover: all/);
  expect(runSeed(16).find).toEqual(find);
  expect(makeSeedRunner({ ...SETTINGS, script: LATE_WRITE, skipsExtraRuns: true })(16).find).toBeNull();
});

test(
  'a chunk that has to stop finishes its first seed, and counts no seed whose walks were cut short',
  { tags: ['release'] },
  () => {
    const task = { settings: { ...SETTINGS, script: LATE_WRITE }, first: 15, last: 17 };
    const stopAfter = (answers: number) =>
      runChunk(task, { now: () => 0, supervise: (run) => run(), shouldStop: () => answers-- <= 0 });

    // The first question comes before seed 16, and the next ones during its walks.
    expect(stopAfter(0)).toMatchObject({ last: 15, find: null, totals: { runs: 1 } });
    expect(stopAfter(1)).toEqual(stopAfter(0));
  },
);

test('a walk can hold a write until its rival has got further', () => {
  const source = `export async function reporter(zk) {
    zk.onCall(() => true);
    await zk.create('/status', 'up').catch(() => {});
    for (;;) {
      await zk.sleep(1000);
      const found = await zk.get('/status').catch(() => null);
      const stat = found && (await zk.set('/status', 'up').catch(() => null));
      zk.assert(!stat || stat.version < found.stat.version + 4, 'overwrote three marks');
    }
  }
  export async function monitor(zk) {
    for (;;) {
      await zk.sleep(450);
      await zk.call('reporter', 'ping', 200).catch(() => zk.set('/status', 'down').catch(() => {}));
    }
  }`;
  const clients = ['reporter', 'monitor'].map((name) => ({ name, run: name, timeout: '6s', faults: [] }));

  expect(verbsOf(walk(scenarioWith(source, { clients })).failed?.clicks)).toEqual([
    'hold',
    'cut',
    'mend',
    'release',
    'recover',
  ]);
});

test("the workbench's search walks too, counts each walk, and keeps only the faults that are needed", () => {
  const { search, steps } = startFaultSearch(parseScenario(LATE_WRITE, 'test'), {}, null, 16);
  steps.next();
  expect(search).toMatchObject({ tries: 0, programs: { walks: 1 } });
  runToCompletion(steps);

  expect(search.tries).toBe(1);
  expect(search.found?.clicks.length).toBeLessThanOrEqual(5);
});

test.for([0, 1, 2])('walks find race %i, whose faults are harmless with the fix', { tags: ['release'] }, (i) => {
  const runSeed = makeSeedRunner({ ...SETTINGS, script: raceMistakes()[i]! });
  const repro = runSeed(16).find?.repro ?? '';

  expect(repro).toContain('violates: I-APP');
  expect(runText(repro.replace(/^(options: .*)false/m, '$1true')).violation).toBeNull();
});

test('walks inject only the faults that a client allows, and end when no move is left', () => {
  const source = `export async function app(zk) { await zk.sleep(3000); await zk.set('/', '').catch(() => {}); }`;
  const faultsWith = (faults: readonly string[]) => {
    const text = scenarioWith(source, { clients: [{ name: 'app', run: 'app', timeout: '4s', faults }] });
    return [...walk(text).faults.keys()].sort();
  };

  expect(faultsWith([])).toEqual(['block-replies', 'cut-from-servers', 'hold-request']);
  expect(faultsWith(['pause', 'lose-reply'])).toEqual([
    'block-replies',
    'cut-from-servers',
    'hold-request',
    'lose-reply-client',
    'pause-client',
  ]);
});

test('a walk that looks stuck gets a recovery phase', () => {
  const source = `export async function app(zk) {
    for (;;) await zk.measure('work', () => zk.sleep(1000).then(() => zk.set('/', '').catch(() => zk.sleep(Infinity))));
  }`;
  const { failed } = walk(scenarioWith(source, { clients: [{ name: 'app', run: 'app', faults: ['expire'] }] }));

  expect(failed?.violation?.kind).toBe('stuck');
  expect(verbsOf(failed?.clicks).at(-1)).toBe('recover');
});

test('a walk pauses a reader until a write that needs no fault', () => {
  const source = `export async function reader(zk) {
    for (;;) {
      await zk.sleep(1000);
      const first = await zk.get('/').catch(() => null);
      const askedAt = zk.now;
      const second = await zk.get('/').catch(() => null);
      zk.assert(!first || !second || first.text === second.text || zk.now > askedAt + 3000, 'mixed two versions');
    }
  }
  export async function writer(zk) {
    for (let n = 0; ; n++) await zk.sleep(1730).then(() => zk.set('/', String(n)).catch(() => {}));
  }`;
  const clients = [
    { name: 'reader', run: 'reader', timeout: '4s', faults: ['pause'] },
    { name: 'writer', run: 'writer', timeout: '4s', faults: [] },
  ];

  expect(verbsOf(walk(scenarioWith(source, { clients })).failed?.clicks)).toEqual(['pause', 'resume', 'recover']);
});

test("a walk that restarts a process lasts until the process's previous session has expired", () => {
  const source = `export async function app(zk) { await zk.create('/app', '', { ephemeral: true }).catch(() => {}); }`;
  const clients = [{ name: 'app', run: 'app', timeout: '8s', faults: ['crash'] }];
  const { failed } = walk(scenarioWith(source, { clients, eventually: ['/app exists on all'] }));

  expect(verbsOf(failed?.clicks)).toEqual(['kill', 'start', 'recover']);
});

test('a client that allows no faults loses its session to a cut, and failing requests lead to a recovery phase', () => {
  const source = `export async function app(zk) {
    for (;;) {
      await zk.measure('sleeps', () => zk.sleep(500));
      await zk.measure('reads', () => zk.get('/')).catch(() => {});
    }
  }`;
  const { failed } = walk(scenarioWith(source, { clients: [{ name: 'app', run: 'app', timeout: '4s', faults: [] }] }));

  expect(failed?.violation?.kind).toBe('failing');
  expect(verbsOf(failed?.clicks)).toEqual(['cut', 'mend', 'recover']);
});

test('a busy application walks more often, and a script without programs never does', () => {
  const seedsOf = (text: string, events: number) =>
    Array.from({ length: 16 }, (_, i) => i + 1).filter((seed) => hasWalks(parseScenario(text, 'test'), seed, events));

  expect(seedsOf(LATE_WRITE, 5000)).toEqual([8, 16]);
  expect(seedsOf(LATE_WRITE, 30_000)).toEqual([2, 6, 10, 14]);
  expect(seedsOf('{ name: plain, script: [wait: 1s] }', 5000)).toEqual([]);
});

test("random runs cut a program off from another, or from ZooKeeper only, but a lab's don't", () => {
  const start = startOf(LATE_WRITE);
  const cutsOf = (skipsCuts: boolean) =>
    [3, 6, 9].flatMap((seed) => {
      const { clicks } = continueAtRandom(start, seed, { strategy: 'full', properties: [], skipsCuts });
      return clicks.flatMap(({ cut }) => (cut === undefined ? [] : JSON.stringify(cut)));
    });

  const cuts = cutsOf(false);
  expect(cuts).toContain('["monitor <> reporter"]');
  expect(cuts.join()).toMatch(/(?:monitor|reporter) <> all/);
  expect(cutsOf(true)).toEqual([]);
});

test('a miss names the rarest writes that never lost their connection, in at most three lines', () => {
  const findings = (...writes: [line: number, times: number, hasLostConnection?: boolean][]) => ({
    unreached: ['a.ts:9'],
    warnings: [],
    walks: 1,
    writes: writes.map(([line, times, hasLostConnection = false]) => ({
      line: `a.ts:${line}`,
      times,
      hasLostConnection,
    })),
  });
  const both = [findings([1, 20], [2, 3], [3, 1]), findings([2, 4], [3, 1, true], [4, 1])];

  expect(describeFindings(mergeFindings(both), true)).toEqual([
    'No run reached the assertion at a.ts:9.',
    'a.ts:4 ran once, and never lost its connection.',
    'a.ts:2 ran 7 times, and never lost its connection.',
  ]);
  expect(describeFindings(mergeFindings(both), false)).toEqual([]);
  expect(describeFindings({ ...findings([1, 1], [2, 2]), walks: undefined }, true)).toEqual([
    expect.stringContaining('No walks finished'),
    'No run reached the assertion at a.ts:9.',
    'a.ts:1 ran once, and never lost its connection.',
  ]);
  expect(describeFindings({ ...findings([1, 1, true]), unreached: [], walks: 150 }, true)).toEqual([
    'After 150 walks, other combinations of faults are still untried.',
  ]);
  // A saved hunt's runs may have tried them.
  expect(describeFindings(mergeFindings([...both, { unreached: [], warnings: [] }]), true)).toEqual([
    'After 2 walks, other combinations of faults are still untried.',
  ]);
});

test('a run counts the writes of each line, and notices a lost connection', () => {
  const source = `export async function app(zk) {
    await zk.sleep(3000);
    await zk.exists('/').catch(() => {});
    await zk.set('/', '').catch(() => {});
  }`;
  const { programs } = walk(scenarioWith(source, { clients: [{ name: 'app', run: 'app', faults: ['lose-reply'] }] }));

  expect(programs?.writes).toEqual([{ line: 'app.ts:4', times: expect.any(Number), hasLostConnection: true }]);
});
