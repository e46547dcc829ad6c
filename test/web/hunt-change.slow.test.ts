// A change to Zab, from the Hunt page's editor to an explained counterexample.

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { prepareEmbeddedCode } from '../../src/lab/sandbox/embedded-code.ts';
import { withoutCustomMutations } from '../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runSeedRange, type HuntSettings } from '../../src/search/hunt/campaign.ts';
import { runChunk } from '../../src/search/hunt/chunk.ts';
import { addChunkReport, makeHunt, nextChunkTask, type HuntCounterexample } from '../../src/search/hunt/hunt-state.ts';
import { startRefinement } from '../../src/search/hunt/refine.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { EDITABLE_RULES } from '../../web/pages/hunt/change-texts.ts';
import { IDEAS } from '../../web/text/change.ts';
import { runScenarioTrial } from '../../web/worker/jobs/changed-run.ts';
import { checkChange } from '../../web/worker/jobs/check-change.ts';
import { compareFile } from '../../web/worker/jobs/compare-file.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { findMisspelledFields } from '../../web/worker/jobs/misspelled-fields.ts';
import { loadSandboxIfNeeded } from '../../web/worker/load-sandbox.ts';
import { zablab } from '../support/command-line.ts';
import { everyNth, IS_SOAK, repeats } from '../support/sample.ts';

async function settingsFor(source: string, servers: number | null = null): Promise<HuntSettings> {
  const { notes, change } = await checkChange({ source, servers });
  expect(notes).toEqual([]);
  await loadSandboxIfNeeded(change!.text);
  return {
    preset: 'fixed',
    mutations: [change!.mutation],
    without: [],
    strategy: 'full',
    properties: [],
    ensemble: change!.ensemble,
  };
}

/** What the last idea's counterexample is minimized to. */
const TWO_ACKS_RUN = readFileSync('test/web/two-acks-commit.yaml', 'utf8');

const HOST = { now: () => 0, supervise: <T>(run: () => T): T => run() };

/** CI starts at `knownSeed`, which is where a hunt from seed 1 finds the change. */
function firstFind(settings: HuntSettings, knownSeed = 1): HuntCounterexample {
  const first = repeats(1, knownSeed);
  const hunt = makeHunt({ settings, first, last: 100, shard: { index: 1, of: 1 }, goesOn: false, inSeedOrder: true });
  for (let task = nextChunkTask(hunt); task !== null; task = nextChunkTask(hunt)) {
    addChunkReport(hunt, runChunk(task, HOST), task, 0);
  }
  return hunt.found[0]!;
}

/** Stops after `most` runs, as Stop does. */
function refine(
  settings: HuntSettings,
  { most = Infinity, minimizes = false, knownSeed = 1 } = {},
): HuntCounterexample {
  const { refinement, steps } = startRefinement(firstFind(settings, knownSeed), settings, { minimizes });
  for (let runs = 0; runs <= most && steps.next().done !== true;) runs++;
  return refinement.result();
}

test("ZooKeeper's version of every rule loads without a warning, and violates nothing", async () => {
  const settings = await settingsFor(EDITABLE_RULES.map(({ code }) => code).join('\n'));
  expect([...runSeedRange(settings, 1, repeats(300, 4))].flatMap(({ find }) => find ?? [])).toEqual([]);
});

test("a harmless change's card gets the decision, both answers, and the first consequence", async () => {
  const rule = 'export const voteBeats = (a, b) => a.leader < b.leader && a.leader > 0;';
  const text = `mutations: lowest\ncode: { lowest: '${rule}' }\nscript: [wait: 1s]`;
  await loadSandboxIfNeeded(text);
  const { headline, followed } = compareFile(text)!;

  expect(headline?.rule).toBe('zab.voteBeats');
  expect(headline?.mine).not.toBe(headline?.theirs);
  expect(followed[0]).toMatchObject({
    mine: expect.stringMatching(/wins|s1/),
    theirs: expect.stringMatching(/wins|s3/),
  });
});

test("apart from planSync's simpler form, those versions keep the trace", async () => {
  const { mutations } = await settingsFor(
    EDITABLE_RULES.flatMap(({ name, code }) => (name === 'planSync' ? [] : code)).join('\n'),
  );
  const scenario = parseScenario(readBuiltInScenario('bugs/zookeeper-1156'), 'bug');
  const hashOf = (options: RunOptions): string => runToEnd(openRun(scenario, options)).traceHash;
  expect(hashOf({ mutations })).toBe(hashOf({ mutations: [] }));
});

const HARMS_OF_IDEAS = [
  ['One ack commits', 'I-LOSS'],
  ['Ack before fsync', 'I-LOSS'],
  ['Highest ID leads', 'I-LIVE'],
  ['Flexible quorums', 'I-SPEC'],
];

test.for(everyNth(HARMS_OF_IDEAS, 2))('the idea "%s" shows %s', { tags: ['release'] }, async ([title, property]) => {
  const { code, servers } = IDEAS.find((idea) => idea.title === title)!;
  const settings = await settingsFor(code, servers === '' ? null : Number(servers));
  expect(refine(settings, { most: repeats(Infinity, property === 'I-LOSS' ? 60 : 10) }).property).toBe(property);
});

/** The old leader has the write, so the vote that it cast before it led says nothing about its log. */
function expectNoEarlyVote(repro: string): void {
  const { steps } = explainFile(repro)!.explanation;
  expect(steps.map(({ text }) => text).join(' ')).not.toMatch(/beats s5 \(epoch 0/);
}

test(
  'a commit with two acks loses a write, although the first violation is only a wrong state on three servers',
  { tags: ['release'] },
  async () => {
    const refined = refine(await settingsFor(IDEAS.at(-1)!.code), { knownSeed: 8, minimizes: IS_SOAK });
    expect(refined).toMatchObject({ property: 'I-LOSS', brokenRule: 'I-CFG' });
    if (IS_SOAK) expectNoEarlyVote(refined.repro);
  },
);

test('the explanation of that lost write leaves out a vote from before its candidate led', async () => {
  await loadSandboxIfNeeded(TWO_ACKS_RUN);
  expectNoEarlyVote(TWO_ACKS_RUN);
});

const THREE_ACKS = 'export const commits = (isQuorum, acks) => isQuorum && acks.length >= 3;';

test('a leftover request is no harm, so the search continues', async () => {
  expect(refine(await settingsFor(THREE_ACKS), { knownSeed: 8, most: 2 })).toMatchObject({
    property: 'I-WORK',
    harmlessRuns: 2,
  });
});

test(
  'a commit that needs three acks shows an outage, although the first violation is only a leftover request',
  { tags: ['release'] },
  async () => {
    const refined = refine(await settingsFor(THREE_ACKS), { knownSeed: 8 });
    expect(refined).toMatchObject({ property: 'I-LIVE', brokenRule: 'I-WORK' });
  },
);

test("a resumed search doesn't count its runs twice", async () => {
  const settings = await settingsFor(IDEAS.at(-1)!.code, 4);
  const { refinement, steps } = startRefinement({ ...firstFind(settings), harmlessRuns: 50 }, settings);
  for (let i = 0; i <= 2; i++) steps.next();
  expect(refinement.result().harmlessRuns).toBe(2);
});

test("a server that forgets its promise can't restart, and Stop keeps that result", async () => {
  expect(refine(await settingsFor('export const savesAcceptedEpoch = false;'), { most: 5 })).toMatchObject({
    property: 'I-BOOT',
    harmlessRuns: 0,
  });
});

test(
  'the page and the terminal explain the harm, and not the wrong state that comes before it',
  { tags: ['release'] },
  async () => {
    const source =
      '// Half is enough.\nexport const containsQuorum = (sids, all) => 2 * all.filter((sid) => sids.includes(sid)).length >= all.length; \r\n\t\n';
    const { repro, property, brokenRule } = refine(await settingsFor(source), { knownSeed: 8 });
    const register = await prepareEmbeddedCode(repro, 'found');
    const { violated, explained } = withoutCustomMutations(() => {
      register();
      const violations = runToEnd(openRun(parseScenario(repro, 'found'))).properties.flatMap(
        ({ violation }) => violation ?? [],
      );
      return {
        violated: violations.toSorted((a, b) => a.event - b.event).map((each) => each.property),
        explained: explainFile(repro),
      };
    });

    expect([brokenRule, property, explained?.explanation.invariant.id]).toEqual(['I-CFG', 'I-LOSS', 'I-LOSS']);
    expect(violated.indexOf('I-LOSS')).toBeGreaterThan(0);

    // The terminal also replays the run without each fault, so CI gives it one that's minimized.
    const [stdin, rule] = IS_SOAK ? [repro, 'containsQuorum'] : [TWO_ACKS_RUN, 'commits'];
    const { out } = await zablab(['explain', '-'], { stdin });
    expect(out).toMatch(
      new RegExp(`^Broken rule I-LOSS: [^]*^The change \\(my-change@\\w+\\) is:\\n {2}export const ${rule}`, 'm'),
    );
  },
);

test(
  'a follower that misses a proposal is headlined as that, and not as an internal error',
  { tags: ['release'] },
  async () => {
    const { repro } = firstFind(await settingsFor('export const proposesToSyncing = false;'), 19);
    expect(explainFile(repro)?.explanation.headline).toBe('A follower got a proposal out of order');
  },
);

test('a write that its client saw early is not reported as lost when the same leader is elected again', async () => {
  const { mutations } = await settingsFor("export const leaderAppliesAt = 'proposal';");
  for (let seed = 1; seed <= repeats(100, 4); seed++) {
    // On a fast network, the commit can overtake the early reply.
    const text = `seed: ${seed}
network: { latency: 10ms }
clients: [{ name: alice, servers: [s3] }]
script: [until: all serving, kill: s2, alice: create /a, wait: ${seed * 30}ms, kill: s1, until: s3 is LOOKING, start: s2, until: s3 is LEADING, wait: 1s]`;
    const { properties } = runToEnd(openRun(parseScenario(text, 'early'), { mutations }));
    const statusOf = (wanted: string) => properties.find(({ id }) => id === wanted)?.status;
    expect([statusOf('I-UNC'), statusOf('I-LOSS')], `seed ${seed}`).toEqual(['violated', 'held']);
  }
});

test("a write that only a leader's start commits has a step for that", async () => {
  const text = readFileSync('test/web/truncation-keeps-more.yaml', 'utf8');
  await loadSandboxIfNeeded(text);
  const steps = explainFile(text)!.explanation.steps.map((step) => `${step.title}: ${step.text}`);
  expect(steps.join('\n')).toMatch(
    /^s3 commits 1\.4, .*, by starting epoch 4: .* But s3 takes its history to end at 1\.3\.[^]*without committed/m,
  );
});

test('every swap of two letters in a field of a rule gets a warning at its line', async () => {
  const undestructured =
    '/* q.peerLastZxdi\n */ (q) =>\n  q.peerLastZxid + q.lastProcessedZxid + q.committedLog.at(0).electionEpoch';
  const typos = [...EDITABLE_RULES.map(({ code }) => code), undestructured].flatMap((code) =>
    [...code.matchAll(/(?<=^  .*[\w)]\.)[a-z]\w{3,}/gm)].flatMap(({ 0: field, index }) =>
      Array.from({ length: field.length - 1 }, (_, i) => {
        const typo = field.slice(0, i) + field[i + 1] + field[i] + field.slice(i + 2);
        const before = code.slice(0, index);
        return {
          source: before + typo + code.slice(index + field.length),
          line: before.split('\n').length,
          field: typo,
          meant: field,
        };
      }).filter((each) => each.field !== field),
    ),
  );

  expect(typos.length).toBeGreaterThan(50);
  for (const { source, ...typo } of typos) expect(findMisspelledFields(source)).toEqual([typo]);
  const { notes, change } = await checkChange({
    source: '\nexport const commits = (_, acks) => acks.lenght > 1;',
    servers: null,
  });

  expect([notes, change?.rules]).toEqual([
    [{ line: 2, message: expect.stringContaining('length?'), isError: false }],
    ['commits'],
  ]);
});

test("the user's own fields, comments, and built-in ones get no warning", () => {
  expect(
    findMisspelledFields(
      'const own = { zxids: [] }; // acks.lenght\nown.zxids.toSorted().at(-1), Math.max(...own.zxids, 0.5), f.bind(own.id);',
    ),
  ).toEqual([]);
  for (const assign of ['=', '??=', '||=']) {
    expect(findMisspelledFields(`own.zxids ${assign} []; own.zxids.at(0);`)).toEqual([]);
  }
  for (const compare of ['===', '>=', '!=']) expect(findMisspelledFields(`vote.zxids ${compare} 1`)).toHaveLength(1);
});

test('a rule that throws during the search for harm is named', async () => {
  const throwing = '\nexport const commits = (_, acks) => { if (acks[0] === 1) throw new Error("oh"); return true; };';
  const { crashes } = refine(await settingsFor(throwing), { most: repeats(Infinity, 12) });
  expect(crashes).toMatchObject({ line: 2, message: expect.stringContaining('`commits` threw an error: oh') });
});

test.for([
  ['// a\nexport const commits = (;', 2, /^syntax error/],
  ['\n\nexport const flushPlan = ["ack"];', 3, /^flushPlan must list steps/],
  ['// commitsInOrder\nexport const commitsInOrder = 0;', 2, /must be true or false/],
  ['\nexport const comits = () => true;', 2, /Did you mean commits\?/],
  ['const commits = () => true;', 0, /exports no rule/],
  ['for (;;);', 1, /infinite loop/],
  [`// ${'x'.repeat(1_000_000)}`, 0, /too large.*Save it/],
] as const)('an error is reported at its line (%#)', async ([source, line, message]) => {
  const notes = [{ line, message: expect.stringMatching(message), isError: true }];
  expect(await checkChange({ source, servers: null })).toEqual({ notes, change: null });
});

test.for(['throw new Error("oh")', 'return 1', 'for (;;);', 'return Array(2 ** 32 - 1).includes(1)'])(
  'a rule that does `%s` fails at its line',
  { tags: ['release'] },
  async (body) => {
    const settings = await settingsFor(`// A comment\nexport function commits() { ${body} }`);
    expect(runChunk({ settings, first: 1, last: 1 }, HOST).aborted).toMatchObject([{ line: 2 }]);
  },
);

test("a trial of a scenario logs Zablab's own errors, but not the user's", () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {});
  const trial = (scenarioText: string, settings: unknown) =>
    runScenarioTrial({ text: '', scenarioText, settings: settings as HuntSettings, bug: 'mine' });
  const counts = [() => trial('script: [kil: s1]', { mutations: [] }), () => trial('name: Fine', null)].map((each) => [
    each(),
    log.mock.calls.length,
  ]);

  log.mockRestore();

  expect(counts).toEqual([
    [false, 0],
    [false, 1],
  ]);
});
