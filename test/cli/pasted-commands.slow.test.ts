// Suggestions work when they're pasted into the shell that started Zablab.

import { expect, test } from 'vitest';
import { makePrinter } from '../../src/cli/io/printer.ts';
import type { RunLink } from '../../src/scenario/link.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { memoryTerminal, zablab, runInTerminal } from '../support/command-line.ts';

function print(text: string, { isUnderNpx = true, isData = false, stream = 'out' } = {}) {
  const printed = { out: '', err: '' };
  makePrinter({ ...memoryTerminal(printed), isUnderNpx }, () => isData)[stream as 'out' | 'err' | 'data'](text);
  return printed.out + printed.err;
}

test.for(['', '  ', 'To rerun: ', 'FAILED\n\u001B[2mTo watch: '])(
  'under npx, a command after %j starts with npx, once',
  (before) => {
    const command = "zablab run 'my zablab run.yaml'\n";
    const withNpx = `${before}npx ${command}`;
    expect(print(before + command)).toBe(withNpx);
    expect(print(before + command, { stream: 'err' })).toBe(withNpx);
    expect(print(withNpx)).toBe(withNpx);
  },
);

test.for([{ isUnderNpx: false }, { isData: true }, { stream: 'data' }])('a command stays as it is with %j', (how) => {
  expect(print('zablab run a.yaml\n', how)).toBe('zablab run a.yaml\n');
});

test.for([
  '   0.447  alice  set /a "Try: zablab run a.yaml"',
  '   0.447  -- Now run `zablab list`.',
  'Expected "run `zablab list` now".',
  'zablab: run: needs <scenario>.',
])("%j isn't a command", (text) => {
  expect(print(text)).toBe(text);
});

test.for(['run --sed 1 basics/watch', 'lab start raft', 'run missing.yaml', 'basics/watch'])(
  'the advice after `npx zablab %s` has npx',
  async (line) => {
    const printed = { out: '', err: '' };
    await runInTerminal(line.split(' '), { ...memoryTerminal(printed), isUnderNpx: true });
    expect(printed.err).toContain('`npx zablab ');
  },
);

test('`npx zablab` alone suggests commands with npx', async () => {
  const printed = { out: '', err: '' };
  await runInTerminal([], { ...memoryTerminal(printed), isUnderNpx: true });
  expect(printed.err).toMatch(/^(npx zablab .*\n)+$/);
});

test('help is the same under npx', async () => {
  const printed = { out: '', err: '' };
  await runInTerminal(['fault', '--help'], { ...memoryTerminal(printed), isUnderNpx: true });
  expect(printed.out).toBe((await zablab(['fault', '--help'])).out);
});

test('a shortened flag and an unknown lab lead to the right name', async () => {
  expect((await zablab(['lab', 'start', 'log', '--lang', 'go'])).err).toContain('did you mean --language?');
  expect((await zablab(['lab', 'start', 'raft'])).err).toContain('`zablab lab list`');
  expect((await zablab(['lab', 'list'])).out).toMatch(/\blog\b.*Raft/);
});

test("a link's unknown field is named, and its run still opens", async () => {
  const { code, err } = await zablab(['run', '#s=basics/watch&sed=5', '--quiet']);
  expect([code, err]).toEqual([0, expect.stringContaining('field "sed" is ignored')]);
  expect((await zablab(['run', '#s=basics/watch&seed=5&', '--quiet'])).err).toBe('');
});

test('a link that Zablab wrote has no unknown field', async () => {
  const link: Required<RunLink> = {
    scenario: { name: 'basics/watch', hasSimpleTiming: true },
    choices: { seed: '2', preset: 'fixed', mutate: ['none'], mode: 'coarse', until: '5s' },
    clicks: [{ after: 500, at: 1_500_000, line: '{"kill":"leader"}' }],
    origins: { own: [0], chaos: [] },
    isOwn: true,
    event: 700,
    time: 2_000_000,
    head: 800,
    hash: '0123456789abcdef',
    marks: ['0123'],
    lesson: '2',
    engine: '0.15.0',
  };

  expect(await readFragment(await writeFragment(link))).toEqual({ link, isChanged: false, unknownFields: [] });
});
