import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scenarioWith } from '../../programs/run-program.ts';
import { UNINTERRUPTED, zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const SOURCE = `export function app(zk) {
  zk.assert(true);
  zk.exists('/a/').catch(() => null).then(() => zk.assert(typo)).catch(() => {});
  setTimeout(() => zk.assert(true), 8000);
}`;

test('a clean hunt gives warnings and unreached assertions, also when it is merged', async () => {
  const [file, out] = [join(newFolder(), 'app.yaml'), join(newFolder(), 'found')];
  writeFileSync(file, scenarioWith(SOURCE));
  for (const args of [
    [file, '--runs', '2', '--jobs', '1', '--out', out],
    ['--merge', out],
  ]) {
    const result = await zablab(['hunt', ...args], UNINTERRUPTED);
    expect(result.code).toBe(0);
    expect(result.out).toContain("Progress wasn't checked");
    expect(result.out).toContain(
      'No run reached the assertion at app.ts:3.\nWarning: app made a malformed request at app.ts:3',
    );
  }
});

test('a hunt finds an unhandled rejection', async () => {
  const stdin = scenarioWith('export function app(zk) { zk.sleep(1).then(() => typo); }');
  const args = ['hunt', '-', '--runs', '1', '--jobs', '1', '--out', newFolder()];

  expect(await zablab(args, { ...UNINTERRUPTED, stdin })).toMatchObject({
    code: 1,
    out: expect.stringContaining('unhandled rejection'),
  });
});

test.for([
  ['measure', "export async function app(zk) { for (;;) await zk.measure('work', () => zk.sleep(1000)); }", {}],
  ['eventually', 'export function app() {}', { eventually: ['all serving'] }],
] as const)('%s checks progress, so the hunt says nothing about that', async ([, source, keys]) => {
  const { out } = await zablab(['hunt', '-', '--runs', '1', '--jobs', '1'], { stdin: scenarioWith(source, keys) });
  expect(out).toMatch(/^No violations found\.\nNo walks finished.*\n1 run/);
});
