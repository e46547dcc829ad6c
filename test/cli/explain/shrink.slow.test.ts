import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shrinkJson } from '../../../src/cli/explain/shrink-json.ts';
import type { RunLink } from '../../../src/scenario/link.ts';
import { writeFragment } from '../../../src/scenario/share/fragment.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const folder = newFolder();

test('shrink prints a summary and a smaller scenario that replays, and exits with 0', async () => {
  const { code, out, err } = await zablab(['shrink', 'bugs/commit-with-minority']);
  expect(code).toBe(0);
  expect(err).toMatch(/^Minimized from \d+ to \d+ faults and requests in \d+ runs, .*\nI-LOSS .*\n {2}seed 1, /);
  const file = join(folder, 'printed.yaml');
  writeFileSync(file, out);
  expect(await zablab(['replay', file])).toMatchObject({ code: 0, out: expect.stringContaining('Reproduced ') });
});

test('shrink accepts a link with clicks, and rejects what only a file can express', async () => {
  const text = `name: by hand
mutations: ack-before-fsync
mode: coarse
timing: simple
clients: [c1]
until: 30s
script:
  - kill: s2
expect:
  - violates: I-LOSS
`;

  const link: RunLink = {
    scenario: { text },
    choices: { seed: '2' },
    clicks: [
      { at: 4_000_000, after: 0, line: '{"c1":"create /a"}' },
      { at: 4_000_800, after: 0, line: '{"power-loss":"s1"}' },
      { at: 4_100_000, after: 0, line: '{"start":"s1, s2"}' },
    ],
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: null,
  };

  const { code, out } = await zablab(['shrink', await writeFragment(link)]);
  expect(code).toBe(0);
  expect(out).toContain('power-loss: s1');
  expect(out).toContain('seed: 2');
  expect(await zablab(['shrink', await writeFragment({ ...link, choices: { preset: '3.8.0' } })])).toMatchObject({
    code: 2,
    err: expect.stringContaining('link, preset: '),
  });
});

test('shrink --out writes the file, and --json prints the documented object', async () => {
  const file = join(folder, 'out.yaml');
  const { code, out, err } = await zablab(['shrink', 'bugs/commit-with-minority', '--out', file, '--json']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const json = shrinkJson.parse(JSON.parse(out));
  expect(json).toMatchObject({ property: 'I-LOSS', mutations: ['commit-with-minority'], complete: true, broke: null });
  expect(json.deviations).toBeLessThanOrEqual(json.deviationsBefore);
  expect(readFileSync(file, 'utf8')).toBe(json.repro);
});

test('Ctrl-C stops shrink with exit code 130, and the smallest scenario so far replays', async () => {
  const file = join(folder, 'interrupted.yaml');
  const { code, out } = await zablab(['shrink', 'bugs/zookeeper-3911', '--out', file, '--json'], { interruptAfter: 5 });
  expect(code).toBe(130);
  expect(shrinkJson.parse(JSON.parse(out))).toMatchObject({ complete: false, runs: expect.any(Number) });
  expect(await zablab(['replay', file])).toMatchObject({ code: 0 });
});

test('shrink omits an empty section of the scenario header', async () => {
  const head = 'name: x\nmode: coarse\nmutations: snapshot-overwrites-its-like\nnetwork: {}\nclients: [alice]\n';
  const stdin = `${head}script:\n  - wait: 1s\n  - power-loss: s3\n  - start: s3\nexpect:\n  - violates: I-BOOT\n`;
  const { code, out } = await zablab(['shrink', '-'], { stdin });
  expect(code).toBe(0);
  expect(out).not.toContain('network');
});

test('shrink exits with 1 when the expected violation does not occur', async () => {
  const stdin = 'name: x\nexpect:\n  - violates: I-LOSS\n';
  const { code, out, err } = await zablab(['shrink', '-'], { stdin });
  expect({ code, out, err }).toEqual({
    code: 1,
    out: '',
    err: expect.stringMatching(/^zablab: <stdin>: .* violation .*\n$/),
  });
});

test.for<[string, string, RegExp]>([
  ['a file that expects no violation', 'name: x\n', /^zablab: <stdin>:\d+:\d+: .*expects no violation/],
  ['an invalid scenario', 'name: x\nscript:\n  - frob: s1\n', /^zablab: <stdin>:3:5: unknown verb or client "frob"/],
])('shrink exits with 2 and gives the location for %s', async ([, stdin, message]) => {
  const { code, err } = await zablab(['shrink', '-'], { stdin });
  expect({ code, err }).toMatchObject({ code: 2, err: expect.stringMatching(message) });
});
