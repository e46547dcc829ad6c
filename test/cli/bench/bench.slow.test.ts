import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { benchJson } from '../../../src/cli/bench/bench-json.ts';
import { BENCHMARKS } from '../../../src/cli/bench/benchmarks.ts';
import { measureFailoverCost, measureOutages, measurePaperDeviation } from '../../../src/cli/bench/experiments.ts';
import { measureLock, measureSeeds, measureWrites } from '../../../src/cli/bench/library.ts';
import type { WireClient } from '../../../src/cli/bench/wire-client.ts';
import { driveLoad } from '../../../src/cli/bench/wire-load.ts';
import { memoryTerminal, runInTerminal, zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

test('bench --quick --json prints every figure in the documented shape', { tags: ['release'] }, async () => {
  const { code, out, err } = await zablab(['bench', '--quick', '--json']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const { figures, quick, complete } = benchJson.parse(JSON.parse(out));
  expect({ quick, complete }).toEqual({ quick: true, complete: true });
  const small = Object.keys(BENCHMARKS).filter((id) => !/^app-|-10{3,4}$/.test(id)); // --quick omits figures with thousands of sessions.
  expect(figures.map(({ id }) => id).sort()).toEqual(small.sort());
});

test('bench applications prints its own figures', { tags: ['release'] }, async () => {
  const { figures } = benchJson.parse(JSON.parse((await zablab(['bench', 'applications', '--quick', '--json'])).out));
  expect(figures.map(({ id }) => id).sort()).toEqual(
    Object.keys(BENCHMARKS)
      .filter((id) => id.startsWith('app-'))
      .sort(),
  );
});

test.for([7, 250])('a load sends exactly its %i requests, however many may be in flight', async (count) => {
  let sent = 0;
  const client = {
    call: (_request: unknown, onReply: (reply: unknown) => void) => {
      sent += 1;
      queueMicrotask(() => onReply({ error: 'OK' }));
    },
  } as unknown as WireClient;

  await driveLoad([client, client], { window: 10, count, call: { op: 'ping' } });
  expect(sent).toBe(count);
});

test('Ctrl-C stops bench and prints the results so far', async () => {
  const { code, out } = await zablab(['bench', '--quick'], { interruptAfter: 2 });
  expect(code).toBe(130);
  expect(out).toContain('5 servers under write load');
  expect(out).toContain('The benchmark was interrupted');
});

test('Ctrl-C before the first result prints no table', async () => {
  const { out } = await zablab(['bench'], { interruptAfter: 0 });
  expect(out).toMatch(/^The benchmark was interrupted before its first result\.\n+Zablab /);
});

test('the help and the first line of a whole benchmark say how long it takes', async () => {
  expect((await zablab(['bench', '--help'])).out).toMatch(/about\s+15\s+minutes/);
  expect((await zablab(['bench'], { interruptAfter: 0 })).err).toMatch(/^This takes about 15 minutes/);
});

test('--results collects the parts of one measurement, and refuses to mix in another', async () => {
  const file = join(newFolder(), 'speed.json');
  const measure = async (part: string): Promise<string[]> => {
    const { code, out, err } = await zablab(['bench', part, '--quick', '--json', '--results', file]);
    const { figures, quick, complete } = benchJson.parse(JSON.parse(out));
    expect({ code, err, quick, complete }).toEqual({ code: 0, err: '', quick: true, complete: true });
    return figures.map(({ id }) => id);
  };

  expect(await measure('library')).not.toContain('znode-bytes');
  expect(await measure('scale')).not.toContain('lock-test');
  await measure('library');

  const saved = benchJson.parse(JSON.parse(readFileSync(file, 'utf8')));
  expect(saved.figures.map(({ id }) => id).filter((id) => ['znode-bytes', 'lock-test'].includes(id))).toEqual([
    'znode-bytes',
    'lock-test',
  ]);

  for (const other of [{ quick: false }, { version: '0.3.0' }, { machine: { ...saved.machine, cpu: 'Z80' } }]) {
    const text = JSON.stringify({ ...saved, ...other });
    writeFileSync(file, text);
    const { code, err } = await zablab(['bench', 'library', '--quick', '--results', file]);
    expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('these results are from') });
    expect(readFileSync(file, 'utf8')).toBe(text);
  }
});

test('a measurement that awaits stops at the signal, and its figure is left out', async () => {
  const signal = AbortSignal.abort();
  const library = [await measureLock(1, signal), await measureWrites(1, 1, signal), await measureSeeds(1, 1, signal)];
  expect(library.flatMap(({ runs }) => runs)).toEqual([]);

  const [, bytesPerRun] = await measureFailoverCost(1, signal);
  const experiments = [bytesPerRun!, ...(await measureOutages(1, signal)), await measurePaperDeviation(true, signal)];
  expect(experiments.filter(({ value }) => Number.isFinite(value))).toEqual([]);

  const printed = { out: '', err: '' };
  const code = await runInTerminal(['bench', 'library', '--quick', '--json'], { ...memoryTerminal(printed), signal });
  expect([code, JSON.parse(printed.out)]).toMatchObject([130, { complete: false, figures: [] }]);
});
