// A folder of scenarios as a team's test suite.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeXml } from '../../../src/base/xml.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';
import { sampleOf } from '../../support/sample.ts';

/** `at` keeps the last write from waiting for a reconnection, so it fails with some seeds. */
const FAILOVER = `clients: [alice]
script: [until: all serving, alice: create /a 1, kill: leader, until: new leader, { alice: set /a 2, expect: ok, at: 0s }]
expect: [/a = 2 on leader]
timing: simple`;
const LONG_OUTAGE = `ensemble: { servers: 1 }
clients: [alice]
script: [until: alice is connected, { stop: s1, for: 20s }]
expect: [session of alice not expired]`;
const ONE_SERVER = `clients: [{ name: alice, servers: [s1], faults: [] }]
script: [until: all serving, alice: create -e /lock, wait: 1s]
expect: [session of alice not expired]`;

function folderOf(...texts: string[]): string {
  const folder = newFolder();
  texts.forEach((text, i) => writeFileSync(join(folder, `${i}.yaml`), text));
  return folder;
}

/** An experiment's runs need the built command's worker threads. */
function runBuilt(...words: string[]) {
  const env = { ...process.env, NO_COLOR: '1' };
  const { status, stdout } = runNode(['src/cli/zablab.mjs', 'run', ...words, '--jobs', '1'], { env });
  return { code: status, out: stdout };
}

const flatten = (text: string) => text.replaceAll(/\s+/g, ' ');
const whyOf = async (stdin: string) => flatten((await zablab(['run', '-'], { stdin })).out);

test(
  "a folder, many seeds, and JUnit have a single run's block, which that run prints once",
  { tags: ['release'] },
  async () => {
    const folder = folderOf(FAILOVER);
    const [file, junit] = [join(folder, '0.yaml'), join(newFolder(), 'out.xml')];
    const { out: single } = await zablab(['run', file, '--seed', '2']);
    const block = flatten(/^✗ [^]*?(?=\n\nFAILED)/m.exec(single)![0]);
    expect(block).toMatch(
      /Expected ok, but got CONNECTIONLOSS Why\? .* Also failed: \/a = 2 on leader \(line 3\): False at the end/,
    );

    expect(single).toMatch(/^FAILED: 2 of 4 expectations, on lines 2 and 3\.\n\n/);

    const commands = [
      [folder, '--seeds', '2..3', '--junit', junit],
      [folder, '--seed', '2'],
      [file, '--seeds', '2..3'],
    ];

    for (const words of sampleOf(commands, 1)) {
      const { code, out } = runBuilt(...words);
      expect([code, flatten(out)]).toEqual([
        1,
        expect.stringContaining(`${block} To watch: zablab page ${file} --seed 2`),
      ]);
    }

    expect(flatten(readFileSync(junit, 'utf8'))).toContain(` of 2 runs. With seed 2: ${escapeXml(block)}`);
  },
);

test(
  "a failure that only other seeds have gets its line, values, and command, and a single run's block in JUnit",
  { tags: ['release'] },
  async () => {
    const folder = folderOf(FAILOVER.replace('kill:', 'check: /a exists on all, kill:'));
    const [file, junit] = [join(folder, '0.yaml'), join(newFolder(), 'out.xml')];
    const { out } = runBuilt(folder, '--seeds', '1..2', '--preset', '3.8.4', '--junit', junit);

    expect(out.match(/Why\?/g)).toHaveLength(1);
    expect(flatten(out)).toContain(
      `in 1 run. With seed 2: ✗ alice: set /a 2 (line 2): Expected ok, but got CONNECTIONLOSS To watch: zablab page ${file} --seed 2`,
    );

    const { out: single } = await zablab(['run', file, '--seed', '2', '--preset', '3.8.4']);
    const block = flatten(/^✗ [^]*?(?=\n\nFAILED)/m.exec(single)![0]);
    expect(flatten(readFileSync(junit, 'utf8'))).toContain(escapeXml(block));
  },
);

test('the failing runs of many settings add up', { tags: ['release'] }, () => {
  const { out } = runBuilt(
    folderOf('expect: [s1 is down]'),
    '--seeds',
    '1..2',
    '--preset',
    '3.8.3,3.8.4,3.9.4,3.9.5',
    '--quiet',
  );
  expect(out).toMatch(/Fails in 8 of 8 runs: (2 with preset=\S+, ){3}and 2 with other settings\./);
});

test("one file's result names every release that fails", { tags: ['release'] }, () => {
  const { out } = runBuilt(join(folderOf(FAILOVER), '0.yaml'), '--seeds', '1..2', '--preset', '3.8.4,3.9.5');
  expect(out).toContain('Seed 2 fails with preset=3.8.4. Runs also fail with preset=3.9.5.');
});

test("a failure quotes a dead server's disk, but not its memory", async () => {
  const out = await whyOf(`clients: [ann]
script: [until: ann is connected, wait: 1s, kill: s1]
expect: [s1 has applied 1.1, s1 has logged 1.2]`);

  expect(out).toMatch(/Unreadable at the end \(s1: down\).*False at the end \(s1: 1\.1\)/);
});

test('the terminal explains three failing files, and JUnit all of them', async () => {
  const junit = join(newFolder(), 'out.xml');
  const { out } = await zablab(['run', folderOf(...Array<string>(4).fill(LONG_OUTAGE)), '--junit', junit]);

  expect([out, readFileSync(junit, 'utf8')].map((text) => text.match(/Why\?/g)?.length)).toEqual([3, 4]);
  expect(out).toMatch(/3\.yaml.*\n {2}✗ session of alice not expired \(line 4\): False at the end .*\n {2}To watch/);
});

test(
  'a list of presets says which releases fail, and a repeated flag takes the last',
  { tags: ['release'] },
  async () => {
    const folder = folderOf(LONG_OUTAGE);
    const { code, out } = runBuilt(folder, '--preset', '3.8.4,3.9.5');

    expect([code, out]).toEqual([
      1,
      expect.stringContaining('  3.8.4: 1 passed, 0 failed\n  3.9.5: 0 passed, 1 failed\n'),
    ]);

    expect(out).toMatch(/1 with preset=3.9.5. Passes with preset=3.8.4.[^]*Why\?[^]*0.yaml --seed 1 --preset 3.9.5\n/);
    expect((await zablab(['run', folder, '--preset', '3.9.5', '--preset', '3.8.4'])).code).toBe(0);
  },
);

test.for(['nope', '3.8.4,nope'])('--preset %s is reported once', async (preset) => {
  const { code, out, err } = await zablab(['run', folderOf(FAILOVER, LONG_OUTAGE), '--preset', preset]);
  expect([code, out, err.match(/unknown preset "nope"/g)?.length]).toEqual([2, '', 1]);
});

test("a folder's sweep tries lasting crashes only on request", async () => {
  const sweep = ['hunt', folderOf(ONE_SERVER, 'name: No script'), '--sweep', '--seeds', '1..1'];

  const usual = await zablab(sweep);
  expect(usual).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^The sweep broke 0 of 1 [^]*It has no script[^]*Not tried: crashes that outlast/),
  });

  const lasting = await zablab([...sweep, '--strategy', 'lasting']);
  expect(lasting).toMatchObject({
    code: 1,
    out: expect.stringMatching(/- \{ kill: s1, for: 16s \}[^]*--strategy lasting[^]*Not tried: power/),
  });
});

test.for([
  [', restart: s1', 0],
  ['', 1],
] as const)("a timeout is spoiled setup only before the script's own fault: %s", async ([fault, code]) => {
  const stdin = `ensemble: { servers: 1 }\nclients: [alice]\nscript: [until: alice is connected, alice: create /a, move: { client: alice, to: s1 }, { until: /a exists on all, within: 9s }${fault}]`;
  expect(await zablab(['hunt', '-', '--sweep', '--seeds', '1..1'], { stdin })).toMatchObject({ code });
});

test("too few successes aren't blamed on one lost request if the client was killed", async () => {
  const out = await whyOf(`clients: [ann]
script: [until: ann is connected, workload: { clients: ann, do: set / $n, rate: 2/s }, wait: 1s, kill: leader, wait: 100ms, kill: ann, wait: 8s]
expect: [ann has confirmed above 10]`);

  expect(out).toMatch(/Why\?(?!.*because s3 was killed).*ann is killed/);
});

test("an expiry is blamed on the leader's long pause", async () => {
  const out = await whyOf(`timing: realistic
clients: [{ name: monitor, timeout: 5s }]
script: [until: all serving, until: monitor is connected, { pause: leader, for: 8s }]
expect: [session of monitor not expired]`);

  expect(out).toContain('expired while the leader, s3, was paused for 8 s');
});

test('a reused zxid is blamed on the wipe of its only copy', async () => {
  const out = await whyOf(`ensemble: { servers: 1 }
clients: [ann]
script: [until: ann is connected, ann: create /a, stop: s1, wipe: s1, start: s1, wait: 1s, kill: ann, start: ann, until: ann is connected]`);

  expect(out).toMatch(/0\.1 was used twice.*The only logged copy of the first 0\.1 was wiped/);
});
