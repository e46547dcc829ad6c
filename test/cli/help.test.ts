import { expect, test } from 'vitest';
import { VERB_NAMES } from '../../src/actions/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { allCommands, zablab } from '../support/command-line.ts';

const commands = [
  'run',
  'list',
  'serve',
  'fault',
  'hunt',
  'explore',
  'work',
  'replay',
  'shrink',
  'explain',
  'report',
  'confirm',
  'page',
  'releases',
  'facts',
  'bench',
] as const;

test('zablab --help leads with seven commands, and names all the others', async () => {
  const { code, out, err } = await zablab(['--help']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(/^Commands:\n([^]*?)\n\n/m.exec(out)?.[1]?.match(/(?<=^ {2})[a-z]+/gm)).toEqual([
    'page',
    'run',
    'explain',
    'hunt',
    'lab',
    'list',
    'serve',
  ]);

  for (const { name } of allCommands()) expect(out).toMatch(new RegExp(`(?:^  |, )${name.split(' ')[0]}(?:,|  )`, 'm'));
  await expect(out).toMatchFileSnapshot('../golden/cli/help.txt');
});

test.for(commands)('zablab %s --help shows its options and examples', async (command) => {
  const { code, out, err } = await zablab([command, '--help']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain(`zablab ${command} `);
  await expect(out).toMatchFileSnapshot(`../golden/cli/help-${command}.txt`);
});

test.for<[string, string[], string]>([
  ['no command', [], 'zablab page '],
  ['an unknown command', ['rnu'], 'zablab: unknown command "rnu": did you mean run? Expected one of page, run, '],
  [
    'a command for a starter file',
    ['init'],
    'zablab: unknown command "init". A scenario is a YAML file, and `zablab run --help` ',
  ],
  ['a file without a command', ['quorum.yaml'], 'write `zablab run quorum.yaml`'],
  ['a file without its extension', ['run', '.github/workflows/pages'], 'Did you mean .github/workflows/pages.yml?'],
  ['help for an unknown word', ['help', 'kil'], 'zablab: help: unknown command or verb "kil": did you mean kill? '],
  ['an unknown subcommand', ['lab', 'lst'], 'zablab: lab: unknown command "lst": did you mean list? '],
  ['an unknown option', ['run', '--sed', '1', 'x'], 'zablab: run: unknown option "--sed": did you mean --seed? '],
  [
    'an unknown option with a value',
    ['run', '--bugg=1', 'x'],
    'zablab: run: unknown option "--bugg": did you mean --bug? ',
  ],
  ['a missing argument', ['run'], 'zablab: run: needs <scenario>.\n  For example: zablab run failures/leader-crash\n'],
  [
    'a missing option',
    ['report', 'a'],
    'zablab: report: needs --out <dir>.\n  For example: zablab report counterexample.yaml --out report\n',
  ],
  [
    'an argument too many',
    ['replay', 'a', 'b'],
    'zablab: replay: unexpected argument "b". Usage: zablab replay [options] <scenario>\n',
  ],
  [
    'an option without its value',
    ['run', 'a', '--seed'],
    'zablab: --seed: needs a value, <seed>.\n  For example: zablab run my.yaml --seed 7',
  ],
])('zablab exits with 2 and prints one message for %s', async ([, argv, message]) => {
  const { code, out, err } = await zablab(argv);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(message);
});

test.for([[], ['run'], ['ui'], ['lab', 'start']])('zablab help %s is the same as --help', async (words) => {
  expect(await zablab(['help', ...words])).toEqual(await zablab([...words, '--help']));
});

test('zablab help VERB shows its keys and examples', async () => {
  await expect((await zablab(['help', 'disk'])).out).toMatchFileSnapshot('../golden/cli/help-verb.txt');
});

test('zablab list verbs shows a line for every verb, and each one parses', async () => {
  const { out } = await zablab(['list', 'verbs']);
  const lines = out.match(/(?<=^ +)- .*/gm) ?? [];
  const scenario = parseScenario(`clients: [alice]\nscript:\n${lines.join('\n')}`, 'x');

  expect(scenario.lines.map(({ verb }) => verb).sort()).toEqual([...VERB_NAMES].sort());
  expect((await zablab(['list', 'faults'])).out).toBe(out);
});

test("the scenario in run's help passes when it's pasted", async () => {
  const [, stdin = ''] = /as my\.yaml:\n((?: {2}.*\n)+)/.exec((await zablab(['run', '--help'])).out) ?? [];
  expect(await zablab(['run', '-', '--quiet'], { stdin })).toMatchObject({ code: 0, err: '' });
});
