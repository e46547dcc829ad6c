import { expect, test } from 'vitest';
import { listJson, type ListJson } from '../../../src/cli/list/list-json.ts';
import { zablab } from '../../support/command-line.ts';

async function list(...argv: string[]): Promise<ListJson> {
  const { code, out } = await zablab(['list', ...argv, '--json']);
  expect(code).toBe(0);
  return listJson.parse(JSON.parse(out));
}

test('list --json prints every list in the documented shape', async () => {
  const { scenarios, presets, mutations, properties, settings } = await list();
  expect(scenarios).toContainEqual(expect.objectContaining({ id: 'failures/leader-crash', name: 'Leader crash' }));
  expect(presets).toContainEqual({ id: 'fixed', mutations: [] });
  expect(mutations).toBeInstanceOf(Array);
  expect(settings).toContainEqual(expect.objectContaining({ name: 'tickTime', kind: 'zoo.cfg', default: '' }));
  expect(properties).toContainEqual({
    id: 'I-LOSS',
    name: 'no-lost-writes',
    title: 'no committed write is lost',
    demands: expect.stringContaining(' leader'),
  });
});

test('every mutation has a title, symptom, and difficulty, and every unmodeled bug has a reason', async () => {
  const { mutations = [], notModelled = [] } = await list('bugs');
  for (const { id, title, symptom, difficulty } of mutations) {
    expect([id, title.length > 3, symptom.length > 20]).toEqual([id, true, true]);
    expect([1, 2, 3, 4]).toContain(difficulty);
  }

  expect(mutations).toContainEqual(
    expect.objectContaining({ title: expect.stringContaining('ZOOKEEPER-1343'), difficulty: 1 }),
  );

  expect(notModelled).toContainEqual(expect.objectContaining({ slug: 'readonly-zxid', issues: [3526] }));
});

test('list presets prints only the presets', async () => {
  expect(Object.keys(await list('presets'))).toEqual(['formatVersion', 'presets']);
});

test('list settings includes rejected and ignored settings, with reasons', async () => {
  const { idleSettings } = await list('settings');
  expect(idleSettings).toContainEqual({
    name: 'admin.forceHttps',
    use: 'refused',
    reason: expect.stringContaining('TLS'),
  });
});

test('list prints a description next to each entry', async () => {
  const { out } = await zablab(['list', 'invariants']);
  expect(out).toMatch(/^Invariants .*\n  I-LEAD +one-leader +each epoch /);
});

test('list wraps long entries on a terminal, and keeps them on one line when piped', async () => {
  const [shown, piped] = [
    await zablab(['list', 'presets', '--level', 'detail'], { isTerminal: true }),
    await zablab(['list', 'presets']),
  ].map(({ out }) => out);

  const lines = shown?.split('\n') ?? [];
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  expect(lines.filter((line) => line.startsWith('          ')).length).toBeGreaterThan(10);
  expect(piped?.split('\n').filter((line) => line.startsWith('  3.6.2 '))).toEqual([
    expect.stringContaining('truncation-across-epochs'),
  ]);
});

test('list can read every built-in scenario', async () => {
  const { scenarios } = await list('scenarios');
  expect(scenarios?.filter(({ about }) => about.startsWith('scenarios/'))).toEqual([]);
});

test("an invariant's ID in place of a scenario leads to the list of invariants", async () => {
  expect((await zablab(['explain', 'I-LOSS'])).err).toMatch(/no committed write is lost[^]*zablab list invariants/);
});
