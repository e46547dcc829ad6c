// Rules that hold for every command and flag.

import type { Option } from 'commander';
import { expect, test } from 'vitest';
import { ZablabCommand } from '../../src/cli/commands/zablab-command.ts';
import { flagName } from '../../src/cli/io/run-options.ts';
import { allCommands, zablab } from '../support/command-line.ts';

const COMMANDS = allCommands();

test.for([
  ['run x', '--mutate'],
  ['replay x', '--bug'],
  ['hunt', '--all'],
  ['serve', '--control'],
  ['lab grade x', '--seeds'],
])('%s refuses %s as unknown', async ([line = '', flag = '']) => {
  expect(await zablab([...line.split(' '), flag])).toMatchObject({
    code: 2,
    err: expect.stringContaining(`unknown option "${flag}"`),
  });
});

test("the help lists every flag, and each one's value is named after it", () => {
  const options = COMMANDS.flatMap(({ command }) => command.options).filter(({ long }) => long !== undefined);
  expect(options.filter(({ hidden }) => hidden)).toEqual([]);
  expect(options.map((option) => flagName(option.attributeName()))).toEqual(
    options.map(({ long }) => long?.replace(/^--no-/, '--')),
  );
});

test('a flag has the same value and meaning in the help of every command', () => {
  // A note in parentheses may add a command's default. Each command saves its own kind of result with --out.
  const meaningOf = ({ long, flags, description }: Option): string =>
    long === '--out' ? (description.split(' ')[0] ?? '') : `${flags}: ${description.replace(/ \(.*\)$/, '')}`;
  const listed = COMMANDS.flatMap(({ command }) => command.options);
  const first = (option: Option): Option =>
    listed.find(({ long, short }) => (long ?? short) === (option.long ?? option.short)) ?? option;
  expect(listed.map(meaningOf)).toEqual(listed.map(first).map(meaningOf));
});

test('every command reports an unknown flag, a missing value, and a missing argument in one style', async () => {
  const lines = COMMANDS.flatMap(({ name, command }) => [
    `${name} --no-such-flag`,
    ...command.options.filter(({ required }) => required).map(({ long, short }) => `${name} ${long ?? short}`),
    ...(command.registeredArguments.some(({ required }) => required) ? [name] : []),
  ]);
  const wrong: string[] = [];
  for (const line of lines) {
    const { code, out, err } = await zablab(line.split(' '));
    const isExplained = line.includes(' -') || err.includes('For example: zablab ');
    if (
      code !== 2 ||
      out !== '' ||
      !isExplained ||
      !/^zablab: [\w -]+: [a-z][^'\n]*\.\n( {2}For example: .*\n)?$/.test(err)
    ) {
      wrong.push(`${line}: ${err}`);
    }
  }
  expect(wrong).toEqual([]);
});

test('a value that a later one replaces is reported, for every option that takes one', () => {
  for (const { name, command } of COMMANDS) {
    for (const option of command.options.filter(({ required, variadic }) => required && !variadic)) {
      const flag = option.long ?? option.short ?? '';
      const fresh = allCommands().find((each) => each.name === name)?.command;
      if (!(fresh instanceof ZablabCommand)) expect.unreachable(name);
      fresh.parseOptions(flag === '--level' ? [flag, 'story', flag, 'detail'] : [flag, './a.ts', flag, './b.ts']);
      const isCollected = Array.isArray(fresh.getOptionValue(option.attributeName()));
      expect(fresh.describeReplacedValues(), `${name} ${flag}`).toHaveLength(isCollected ? 0 : 1);
    }
  }
});

test('a replaced value is reported on stderr, and so is whatever serve --check ignores', async () => {
  expect((await zablab('facts --level story --level detail'.split(' '))).err).toBe(
    'zablab: --level: only the last of its 2 values is used.\n',
  );
  expect(
    (await zablab('serve my.yaml --check zoo.cfg -D a=b'.split(' '))).err.match(/\S+(?=: has no effect)/g),
  ).toEqual(['my.yaml', '-D']);
});

test('ui is page', async () => {
  expect(await zablab(['ui', '--help'])).toEqual(await zablab(['page', '--help']));
});
