import { mkdtempSync, rmSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inspectJson } from '../../../src/cli/operate/inspect-json.ts';
import { fixtures } from '../../datadir/files.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectTexts } from '../../support/messages.ts';

const killed = ['s1', 's2', 's3'].map((name) => `${fixtures}3.8.0-leader-killed/${name}`);

test('inspect summarizes three data directories and predicts the next leader', async () => {
  const { code, out } = await zablab(['inspect', ...killed]);
  expect(code).toBe(0);
  await expectTexts('cli/inspect.txt', { 'zablab inspect s1 s2 s3': out.replaceAll(fixtures, '') });
});

test('inspect --json keeps its format', async () => {
  const { out } = await zablab(['inspect', ...killed, '--json', '--preset', '3.8.0']);
  const made = inspectJson.parse(JSON.parse(out));
  expect(made).toMatchObject({
    preset: '3.8.0',
    leader: 's3',
    history: [{ count: 45, first: '100000001', last: '200000016' }],
  });
});

test('inspect exits with 2 when a path is not a data directory', async () => {
  for (const path of [`${fixtures}nowhere`, fixtures]) {
    const { code, err } = await zablab(['inspect', path]);
    expect(code).toBe(2);
    expect(err).toContain('data director');
  }
});

test('inspect --out keeps values only with --with-data', async () => {
  const save = async (...flags: string[]) => {
    const saved = join(newFolder(), 'incident.yaml');
    const { err } = await zablab(['inspect', ...killed, '--out', saved, ...flags]);
    return { err, text: readFileSync(saved, 'utf8') };
  };
  const [usual, without, whole] = [await save(), await save('--without-data'), await save('--with-data')];
  expect(usual).toEqual({ text: without.text, err: expect.stringContaining('leaves out znode values and password') });
  expect(whole.err).toBe('');
  expect(whole.text).not.toBe(without.text);
});

test('inspect --out writes a scenario that runs from the data directories, and --without-data requires it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-inspect-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const saved = join(folder, 'incident.yaml');
  expect(await zablab(['inspect', ...killed, '--out', saved, '--without-data'])).toMatchObject({ code: 0, err: '' });
  const { code, out } = await zablab(['run', saved]);
  expect(out).toMatch(/leader of epoch 3/);
  expect(code).toBe(0);
  expect(await zablab(['inspect', ...killed, '--without-data'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('Add --out'),
  });
});
