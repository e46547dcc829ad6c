import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { huntJson } from '../../../src/cli/hunt/json.ts';
import { presetMutations } from '../../../src/mutations/presets.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { HARM_LEVELS, harmLevelOf } from '../../../src/search/hunt/harm-level.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectTexts } from '../../support/messages.ts';
import { runNode, startNode } from '../../support/node-process.ts';

const ALONE = ['--jobs', '1'] as const;

/** A chunk has 16 seeds, so tests that only count several chunks' runs hunt this small ensemble. */
const SMALL = { stdin: 'name: Small\nensemble: { servers: 1 }\nclients: [alice]\n' };
const HUNT_SMALL = ['hunt', '-', '--strategy', 'episodes'] as const;

/** The default hunt finds this bug at seed 11. */
const EARLY_FIND = ['--bug', 'ZOOKEEPER-2845', '--seeds', '11..32', '--no-shrink'] as const;

test('hunt finds an injected bug, names the mutation, writes a shrunk file that replays, and exits with 1', async () => {
  const out = newFolder();
  const junit = join(out, 'junit.xml');
  const hunted = await zablab([
    'hunt',
    '--bug',
    'ZOOKEEPER-2845',
    '--strategy',
    'mixed',
    '--json',
    '--out',
    out,
    '--junit',
    junit,
    ...ALONE,
  ]);

  expect(hunted.code).toBe(1);
  const json = huntJson.parse(JSON.parse(hunted.out));
  expect(json).toMatchObject({
    preset: 'fixed',
    mutations: ['ZOOKEEPER-2845'],
    complete: true,
    canary: { found: true },
  });

  const [first] = json.found;
  expect(first).toMatchObject({ mutation: 'ZOOKEEPER-2845', shrunk: true, runsToFind: json.runs });
  expect(first?.deviations).toBeLessThanOrEqual(12);
  expect(json.firstSync?.runs).toBeLessThanOrEqual(json.runs);
  const file = readdirSync(out).find((name) => name.endsWith('.yaml')) ?? '';
  expect(readFileSync(join(out, file), 'utf8')).toBe(first?.repro);
  expect(readFileSync(junit, 'utf8')).toContain(`<failure type="${first?.property}"`);
  expect(await zablab(['replay', join(out, file)])).toMatchObject({
    code: 0,
    out: expect.stringContaining('Reproduced '),
  });
});

test(
  'hunt --preset reports each bug once, named after the mutations in its counterexample',
  { tags: ['release'] },
  async () => {
    const folder = newFolder();
    const { out } = await zablab([
      'hunt',
      '--preset',
      '3.6.2',
      '--strategy',
      'mixed',
      '--seeds',
      '1..3',
      '--json',
      '--out',
      folder,
      ...ALONE,
    ]);

    const { found } = huntJson.parse(JSON.parse(out));
    expect(found.length).toBeGreaterThan(1);
    const needed = found.map(({ property, mutations }) => `${property} ${mutations.join()}`);
    expect(new Set(needed).size).toBe(found.length);
    const inFiles = found.map(({ repro }) => openRun(parseScenario(repro, 'found.yaml')).mutations.map(({ id }) => id));
    expect(inFiles).toEqual(found.map(({ mutations }) => mutations));
    const report = (await zablab(['hunt', '--merge', folder, '--level', 'detail'])).out;
    const brief = (await zablab(['hunt', '--merge', folder])).out.split('\n');
    expect(brief[0]).toMatch(/^Found \d+ of the \d+ known bugs in 3\.6\.2/);
    expect(brief.length).toBeLessThan(found.length + 15);
    const listed = brief.flatMap((line) => found.find(({ mutation }) => line.startsWith(`  ${mutation}:`)) ?? []);
    expect(listed).toHaveLength(found.length);
    const ranks = listed.map((each) => HARM_LEVELS.indexOf(harmLevelOf(each)));
    expect(new Set(ranks).size).toBeGreaterThan(1);
    expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));
    const { missed = [] } = huntJson.parse(JSON.parse(out));
    expect([...new Set([...missed, ...inFiles.flat()])].toSorted()).toEqual(
      presetMutations('3.6.2')
        ?.map(({ id }) => id)
        .toSorted(),
    );

    expect(missed.filter((id) => inFiles.flat().includes(id) || !report.includes(id))).toEqual([]);
  },
);

test('shards run different seeds, and --merge counts each chunk once', { tags: ['release'] }, async () => {
  const [one, two, all] = [newFolder(), newFolder(), newFolder()];
  const hunt = (...more: string[]): Promise<unknown> =>
    zablab(['hunt', '--seeds', '1..18', '--strategy', 'episodes', ...ALONE, ...more]);
  await hunt('--shard', '1/2', '--out', one);
  await hunt('--shard', '2/2', '--out', two);
  await hunt('--out', all);
  const merge = async (...folders: string[]) =>
    huntJson.parse(JSON.parse((await zablab(['hunt', '--json', '--merge', ...folders])).out));
  const [both, twice, whole] = [await merge(one, two), await merge(one, two, one), await merge(all)];
  expect(both.runs).toBe(18);
  const figures = ({ runs, events, coverage, faults, syncs, found }: typeof both) => ({
    runs,
    events,
    coverage,
    faults,
    syncs,
    found,
  });

  expect(figures(both)).toEqual(figures(whole));
  expect(figures(twice)).toEqual(figures(both));
  expect((await zablab(['hunt', '--merge', one, join(one, 'nowhere')])).code).toBe(2);
});

test('hunt --merge counts overlapping seeds once, and distinguishes a partial hunt from a complete one', async () => {
  const [some, more, part, small] = [newFolder(), newFolder(), newFolder(), newFolder()];
  const hunt = (out: string, ...argv: string[]) =>
    zablab(['hunt', '--strategy', 'episodes', ...ALONE, '--out', out, ...argv], SMALL);
  await hunt(some, '-', '--seeds', '1..20');
  await hunt(more, '-', '--seeds', '1..24');
  await hunt(part, '-', '--seeds', '1..32', '--shard', '2/2');
  await hunt(small, 'failures/leader-crash', '--seeds', '1..2');
  const merge = async (...folders: string[]) => zablab(['hunt', '--json', '--merge', ...folders]);
  expect(JSON.parse((await merge(some, more)).out)).toMatchObject({
    runs: 24,
    complete: true,
    seeds: { first: 1, last: 24 },
  });

  expect(JSON.parse((await merge(part)).out)).toMatchObject({ runs: 16, complete: false });
  expect(await merge(some, small)).toMatchObject({ code: 2, err: expect.stringContaining('different settings') });
});

test('hunt --merge reports the worst canary result and keeps unknown bugs separate', async () => {
  const hunted = newFolder();
  await zablab(['hunt', ...EARLY_FIND, '--out', hunted, ...ALONE]);
  const json = huntJson.parse(JSON.parse(readFileSync(join(hunted, 'hunt.json'), 'utf8')));

  const folders = [newFolder(), newFolder()];
  for (const [i, folder] of folders.entries()) {
    cpSync(hunted, folder, { recursive: true });
    const found = json.found.map((each) => ({ ...each, mutations: [], mutation: null, kind: `way ${i}` }));
    writeFileSync(
      join(folder, 'hunt.json'),
      JSON.stringify({ ...json, found, canary: { ...json.canary, found: i === 0 } }),
    );
  }

  const { out, err } = await zablab(['hunt', '--json', '--merge', ...folders]);
  expect(JSON.parse(out)).toMatchObject({ found: [{ kind: 'way 0' }, { kind: 'way 1' }], canary: { found: false } });
  expect(err).toContain('missed a planted bug (commit-with-minority)');
});

test('hunt --merge names a second seed with the same unknown violation', async () => {
  const [one, two] = [newFolder(), newFolder()];
  await zablab(['hunt', '--bug', 'commit-with-minority', '--no-shrink', '--out', one, ...ALONE]);
  const json = huntJson.parse(JSON.parse(readFileSync(join(one, 'hunt.json'), 'utf8')));
  cpSync(one, two, { recursive: true });
  for (const [i, folder] of [one, two].entries()) {
    const found = json.found.map((each) => ({ ...each, mutations: [], mutation: null, seed: 70 + i }));
    writeFileSync(join(folder, 'hunt.json'), JSON.stringify({ ...json, found }));
  }

  expect(JSON.parse((await zablab(['hunt', '--json', '--merge', one, two])).out)).toMatchObject({
    found: [{ seed: 70, moreSeeds: [71] }],
  });

  expect((await zablab(['hunt', '--merge', one, two])).out).toContain('--seed 71 ');
});

test('hunt with a release preset continues until it finds the injected bug', async () => {
  const { out } = await zablab([
    'hunt',
    '--preset',
    '3.8.0',
    '--bug',
    'ack-before-fsync',
    '--no-shrink',
    '--json',
    ...ALONE,
  ]);
  const { found, complete } = huntJson.parse(JSON.parse(out));
  expect(complete).toBe(true);
  expect(found.map(({ mutations }) => mutations.includes('ack-before-fsync'))).toEqual([
    ...found.slice(1).map(() => false),
    true,
  ]);
});

test('hunt prints its statistics only with --level detail, and is inconclusive if the ensemble never served', async () => {
  const folder = newFolder();
  const { out } = await zablab(['hunt', '--seeds', '1..2', '--out', folder, ...ALONE]);
  expect(out).toContain('No violations found.');
  expect(out).not.toMatch(/Self-test|Coverage/);
  expect((await zablab(['hunt', '--level', 'detail', '--merge', folder])).out).toMatch(/Coverage[\s\S]*Self-test/);

  const file = join(folder, 'hunt.json');
  const json = huntJson.parse(JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(
    file,
    JSON.stringify({ ...json, exercised: {}, chunks: json.chunks.map((each) => ({ ...each, exercised: {} })) }),
  );

  const idle = await zablab(['hunt', '--merge', folder]);
  expect(idle.out).toContain('Inconclusive: the ensemble never served');
  expect(idle.out).not.toContain('No violations');
  expect(idle.code).toBe(2);
});

test('hunt --coverage names the settings, requests, messages, and faults that its runs left out', async () => {
  const folder = newFolder();
  const { out } = await zablab([
    'hunt',
    '--coverage',
    '--strategy',
    'dense',
    '--seeds',
    '1..3',
    '--out',
    folder,
    ...ALONE,
  ]);

  expect(out).toMatch(/Settings that never varied: servers, /);
  expect(out).toMatch(/never injected: [^]*dns[^]*no strategy draws[^]*clock[^]*Also never drawn: voters/);
  expect(out).not.toMatch(/zab\.|rule |WatchEvents| \+ /);
  const { gaps, unreached } = huntJson.parse(JSON.parse((await zablab(['hunt', '--json', '--merge', folder])).out));
  expect(gaps).toMatchObject({
    settings: expect.not.arrayContaining(['snapCount']),
    unsent: expect.arrayContaining(['setACL', 'deleteall']),
    messages: expect.arrayContaining(['INFORM']),
    boundaries: expect.arrayContaining(['sends NEWLEADER']),
    faults: expect.arrayContaining(['tear-tail']),
  });

  expect(gaps?.faults).not.toContain('stall');
  expect(
    [...(gaps?.unsent ?? []), ...(gaps?.messages ?? [])].filter((name) => name === 'create' || name === 'ACK'),
  ).toEqual([]);

  expect(unreached?.reached).toBeGreaterThan(100);
});

test('hunt --keep-going stops once it has found every known bug', async () => {
  const { out } = await zablab([
    'hunt',
    '--bug',
    'ZOOKEEPER-2845',
    '--keep-going',
    '--no-shrink',
    '--json',
    '--seeds',
    '11..999999',
    ...ALONE,
  ]);
  expect(JSON.parse(out)).toMatchObject({ found: [{ mutation: 'ZOOKEEPER-2845' }], complete: true });
});

test('hunt exits with 2 and says why when the invariant was never exercised', async () => {
  const junit = join(newFolder(), 'junit.xml');
  const silent = ['--invariant', 'I-MUTEX', '--strategy', 'random', '--seeds', '1..2', '--junit', junit];
  const { code, err } = await zablab(['hunt', ...silent, ...ALONE]);
  expect(code).toBe(2);
  await expectTexts('cli/hunt-without-verdict.txt', { 'a hunt for broken locks without a lock': err });
  expect(readFileSync(junit, 'utf8')).toContain('<failure type="hunt" message="I-MUTEX ');
});

test('hunt reports the requested seed range when its time budget runs out', async () => {
  const { code, out } = await zablab([...HUNT_SMALL, '--seeds', '1..999999', '--budget', '1ms', ...ALONE], SMALL);
  expect(code).toBe(0);
  expect(out).toContain('1 to 999,999');
});

test('hunt accepts a standalone server and a client with its own server list', async () => {
  const alone = await zablab(['hunt', '-', '--seeds', '1..4', ...ALONE], {
    stdin: 'name: Alone\nensemble: { servers: 1 }\nclients: [{ name: alice, servers: [s1] }]\n',
  });
  expect(alone).toMatchObject({ code: 0, err: '' });
});

test('hunt --resume gets the same results as an uninterrupted hunt', { tags: ['release'] }, async () => {
  const [part, whole] = [newFolder(), newFolder()];
  const hunt = (out: string, seeds: string, ...argv: string[]) =>
    zablab(['hunt', '--strategy', 'episodes', '--seeds', seeds, '--json', ...ALONE, '--out', out, ...argv]);
  await hunt(part, '5..9');
  const resumed = JSON.parse((await hunt(part, '1..18', '--resume')).out);
  const { runs, events, coverage, faults, syncs, complete } = JSON.parse((await hunt(whole, '1..18')).out);
  expect(resumed).toMatchObject({ runs, events, coverage, faults, syncs, complete, seeds: { first: 1, last: 18 } });
  expect(readdirSync(part)).toEqual(['hunt.json']);
  const other = await zablab(['hunt', '--strategy', 'random', '--seeds', '1..18', ...ALONE, '--out', part, '--resume']);
  expect(other).toMatchObject({ code: 2, err: expect.stringMatching(/strategy episodes[^]*Repeat\s+the/) });
});

test('hunt --resume keeps the seeds of an unfinished hunt, but not those of a finished one', async () => {
  const out = newFolder();
  const hunt = async (...argv: string[]) =>
    JSON.parse((await zablab(['hunt', '--strategy', 'episodes', '--json', ...ALONE, '--out', out, ...argv])).out);
  const stopped = { ...(await hunt('--seeds', '1001..1002')), seeds: { first: 1001, last: 1004 }, complete: false };
  writeFileSync(join(out, 'hunt.json'), JSON.stringify(stopped));

  expect(await hunt('--resume')).toMatchObject({ runs: 4, complete: true, seeds: stopped.seeds });
  expect(await hunt('--resume', '--budget', '1s')).toMatchObject({ seeds: null });
});

test('hunt prints its counterexamples when it cannot write to the output directory', async () => {
  const out = newFolder();
  symlinkSync(join('missing', 'hunt.json'), join(out, 'hunt.json'));
  const hunted = await zablab(['hunt', ...EARLY_FIND, ...ALONE, '--out', out]);
  expect(hunted).toMatchObject({ code: 2, err: expect.stringContaining("can't write to") });
  expect(hunted.out).toMatch(/Cause: ZOOKEEPER-2845[^]*\n---\nname: /);
});

test('hunt refuses to overwrite a directory that holds an earlier hunt', async () => {
  const out = newFolder();
  writeFileSync(join(out, 'hunt.json'), 'precious');
  const { code, err } = await zablab(['hunt', '--seeds', '1..2', '--out', out, ...ALONE]);
  expect(code).toBe(2);
  expect(err).toContain(out);
  expect(readFileSync(join(out, 'hunt.json'), 'utf8')).toBe('precious');
});

test('hunt saves its counterexamples on SIGTERM', async () => {
  const out = newFolder();
  const argv = ['hunt', '--preset', '3.6.2', '--budget', '10min', '--jobs', '1', '--out', out];
  const child = startNode(['src/cli/zablab.mjs', ...argv], { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const files = (): string[] => readdirSync(out).filter((name) => name.endsWith('.yaml'));
  await expect.poll(() => files().length).toBeGreaterThanOrEqual(2);
  child.kill('SIGTERM');
  const [code] = await once(child, 'exit');
  expect(code).toBe(1);
  const { found } = huntJson.parse(JSON.parse(readFileSync(join(out, 'hunt.json'), 'utf8')));
  expect(found.map(({ repro }) => repro)).toEqual(files());
});

test('hunt skips and lists seeds that crash every worker thread', { tags: ['release'] }, () => {
  const deadly = `
    import { parentPort } from 'node:worker_threads';
    const on = parentPort?.on;
    if (on) parentPort.on = (name, run) => on.call(parentPort, name, (task) => (task?.first === 17 ? process.exit(1) : run(task)));
  `;

  const preload = ['--import', `data:text/javascript,${encodeURIComponent(deadly)}`];
  const argv = [...HUNT_SMALL, '--json', '--seeds', '1..33', '--jobs', '2'];
  const { status, stdout, stderr } = runNode([...preload, 'src/cli/zablab.mjs', ...argv], {
    input: SMALL.stdin,
  });
  expect(JSON.parse(stdout)).toMatchObject({ runs: 17, complete: false, notRun: [{ first: 17, last: 32 }] });
  expect(stderr).toContain('17 to 32');
  expect(status).toBe(1);
});

test('hunt gets the same results with two worker threads as with one job', { tags: ['release'] }, async () => {
  const argv = ['hunt', '--json', '--seeds', '1..18', '--strategy', 'episodes'];
  const { stdout } = runNode(['src/cli/zablab.mjs', ...argv, '--jobs', '2']);
  const [both, one] = [stdout, (await zablab([...argv, ...ALONE])).out].map((text) => {
    const { chunks, runs, events, coverage, canary } = huntJson.parse(JSON.parse(text));
    return { chunks: chunks.map((chunk) => ({ ...chunk, wallMs: 0, build: '' })), runs, events, coverage, canary };
  });

  expect(both?.chunks).toHaveLength(2);
  expect(both).toEqual(one);
});

test('hunt uses the ensemble and mutations of a scenario file', async () => {
  const { out, code } = await zablab(['hunt', 'bugs/zookeeper-2845', '--json', '--no-shrink', ...ALONE]);
  expect(code).toBe(1);
  const json = huntJson.parse(JSON.parse(out));
  expect(json).toMatchObject({ mutations: ['ZOOKEEPER-2845'], found: [{ mutation: 'ZOOKEEPER-2845', shrunk: false }] });
  expect(json.found[0]?.repro).toContain('alice');
});

test(
  "hunt's text output names each bug, the invariant it violates, and the command to watch it",
  { tags: ['release'] },
  async () => {
    const out = newFolder();
    const hunted = await zablab(['hunt', ...EARLY_FIND, '--out', out, ...ALONE]);
    const [title, ...rest] = hunted.out.split('\n');
    const [, file = ''] = /zablab page (\S+)/.exec(rest.join('\n')) ?? [];
    expect(hunted.out).toMatch(/^[A-Z].* \(I-[A-Z]+\)\n[^]*Cause: ZOOKEEPER-2845: /);
    expect((await zablab(['explain', file])).out).toContain('ZOOKEEPER-2845');
    expect((await zablab(['hunt', '--merge', out])).out).toContain(title);
  },
);

test("hunt's text output says when Ctrl-C interrupted it", async () => {
  const { out } = await zablab([...HUNT_SMALL, ...ALONE], { ...SMALL, interruptAfter: 0 });
  expect(out).toContain('The hunt was interrupted, so these results are partial.');
});

test('Ctrl-C stops hunt with partial results and exit code 130', async () => {
  const junit = join(newFolder(), 'junit.xml');
  const argv = [...HUNT_SMALL, '--json', '--junit', junit, ...ALONE];
  const { code, out } = await zablab(argv, { ...SMALL, interruptAfter: 2 });
  expect(code).toBe(130);
  expect(readFileSync(junit, 'utf8')).toContain('<skipped message="The hunt was interrupted');
  expect(huntJson.parse(JSON.parse(out))).toMatchObject({ complete: false, runs: 48 });
});

test('a bare number in --seeds is one seed, and the hunt says so before its verdict', async () => {
  const hunt = (...flags: string[]) => zablab(['hunt', '--jobs', '1', '--quiet', ...flags]);
  const verdict = "No violations found.\nTested this build's servers. 1 run found nothing, but other seeds might.\n";
  const notice = 'Ran only seed 10000. For 10,000 runs, use `--seeds 1..10000` or `--runs 10000`.\n';
  expect((await hunt('--seeds', '10000')).out).toBe(notice + verdict);
  expect((await hunt('--seed', '10000')).out).toBe(verdict);
  expect(JSON.parse((await hunt('--runs', '3', '--json')).out)).toMatchObject({
    runs: 3,
    seeds: { first: 1, last: 3 },
  });
});
