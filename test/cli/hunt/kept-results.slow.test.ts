// A hunt keeps what it found, through a new title and an exit at any moment.

import { expect, test } from 'vitest';
import { runChunks, type HuntRunner } from '../../../src/cli/hunt/chunks.ts';
import { huntJson, type HuntJson } from '../../../src/cli/hunt/json.ts';
import { parseHuntOptions } from '../../../src/cli/hunt/options.ts';
import { buildHuntJson } from '../../../src/cli/hunt/report.ts';
import { resumeHunt } from '../../../src/cli/hunt/resume.ts';
import { makeHuntTotals, type Counterexample } from '../../../src/search/hunt/campaign.ts';
import type { ChunkReport, ChunkTask } from '../../../src/search/hunt/chunk.ts';
import { makeHunt } from '../../../src/search/hunt/hunt-state.ts';
import { memoryTerminal, zablab } from '../../support/command-line.ts';
import { newFolder, savedAs } from '../../support/folder.ts';

const SCRIPT = 'ensemble: { servers: 1 }\nclients: [alice]\nscript: [alice: create /a 1]\n';

async function huntScript(text: string, seed: number): Promise<string> {
  const folder = newFolder();
  await zablab([
    'hunt',
    savedAs('a.yaml', text),
    '--from-script',
    '--seeds',
    `${seed}..${seed}`,
    '--jobs',
    '1',
    '--out',
    folder,
  ]);
  return folder;
}

test('hunts merge if their scripts differ only in how they are described', async () => {
  const first = await huntScript(`name: Old\n${SCRIPT}`, 1);
  const retitled = await huntScript(`# A comment\n${SCRIPT}name: New\nabout: More.\n`, 2);
  const changed = await huntScript(`name: Old\n${SCRIPT.replace('/a 1', '/a 2')}`, 2);

  expect(JSON.parse((await zablab(['hunt', '--merge', first, retitled, '--json'])).out)).toMatchObject({ runs: 2 });
  expect(await zablab(['hunt', '--merge', first, changed])).toMatchObject({
    code: 2,
    err: expect.stringContaining('different settings'),
  });
});

function reportOf({ settings, first, last }: ChunkTask, seed: number | null): ChunkReport {
  const find: Counterexample | null =
    seed === null
      ? null
      : {
          property: 'I-LOG',
          mutations: [],
          kind: '',
          strategy: 'random',
          seed,
          eventsInRun: 1,
          deviations: 1,
          repro: `seed ${seed}`,
        };
  return { settings, first, last: seed ?? last, wallMs: 0, totals: makeHuntTotals(), find, aborted: [] };
}

/**
 * Runs seeds 1 to 32 on two workers, of which the second finds seed 20 at once. Returns every save, and then the
 * result.
 */
async function huntUntil(
  firstChunk: 'finds seed 5' | 'finds nothing' | 'is interrupted',
  earlier?: HuntJson,
): Promise<HuntJson[]> {
  const options = parseHuntOptions({ seeds: '1..32' }, null);
  const hunt = makeHunt(options);
  const snapshot = () =>
    huntJson.parse(buildHuntJson(hunt, { mutation: '', found: true, runs: 1 }, options.seeds, false));
  if (earlier !== undefined) resumeHunt(hunt, snapshot(), earlier);

  const run: HuntRunner['run'] = async (task) => {
    if (task.first > 1) {
      return earlier !== undefined && firstChunk === 'is interrupted' ? new Promise(() => {}) : reportOf(task, 20);
    }
    await new Promise((resolve) => (firstChunk === 'is interrupted' ? null : setImmediate(resolve)));
    return reportOf(task, firstChunk === 'finds seed 5' ? 5 : null);
  };

  const runner: HuntRunner = {
    run,
    places: () => 2,
    drop: () => {},
    forget: () => {},
    stay: true,
    close: async () => {},
  };

  const saves: HuntJson[] = [];
  const terminal = memoryTerminal(
    { out: '', err: '' },
    { interruptAfter: firstChunk === 'is interrupted' ? 1 : Infinity },
  );

  await runChunks(
    { hunt, options, code: null, runner, original: null, save: () => void saves.push(snapshot()) },
    terminal,
  );

  return [...saves, snapshot()];
}

const listFound = ({ found }: HuntJson): string =>
  found.map(({ seed, isAheadOfTurn }) => `${seed}${isAheadOfTurn ? '?' : ''}`).join();

test.for([
  ['finds seed 5', '5'],
  ['finds nothing', '20'],
  ['is interrupted', '20?'],
] as const)(
  'a counterexample is saved ahead of its turn, and if the first chunk %s, the result is %s, also after a resume',
  async ([how, seed]) => {
    const saves = await huntUntil(how);
    expect(listFound(saves[0]!)).toBe('20?');
    expect(saves.slice(-2).map(listFound)).toEqual([seed, seed]);

    expect(listFound((await huntUntil(how, saves[0])).at(-1)!)).toBe(seed);
  },
);

test('a resumed hunt keeps such a counterexample if a merge has added its seed', async () => {
  const [interrupted] = await huntUntil('is interrupted');
  const { chunks } = (await huntUntil('finds nothing')).at(-1)!;

  expect(listFound((await huntUntil('finds nothing', { ...interrupted!, chunks })).at(-1)!)).toBe('20');
});
