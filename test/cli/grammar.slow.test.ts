// Rules that hold for every command and flag.

import { readFileSync } from 'node:fs';
import type { Option } from 'commander';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { AliasOption } from '../../src/cli/commands/option-aliases.ts';
import { ZablabCommand } from '../../src/cli/commands/zablab-command.ts';
import { allCommands, zablab } from '../support/command-line.ts';

const COMMANDS = allCommands();

/** Returns the values that the words set, without running the command. */
function valuesOf(name: string, words: readonly string[]): unknown {
  const { command } = allCommands().find((each) => each.name === name) ?? expect.unreachable(name);
  expect(command.parseOptions([...words]), `${name} ${words.join(' ')}`).toEqual({ operands: [], unknown: [] });
  return command.opts();
}

const sampleFor = (flags: string): string[] =>
  flags.includes('<') ? [flags.startsWith('--level') ? 'detail' : './a.ts'] : [];

test.for([
  ['0.3.0', 147],
  ['0.4.0', 211],
] as const)(
  'every flag of %s is still accepted, with or without a value as before, and sets something',
  ([version, count]) => {
    const kept = z
      .record(z.string(), z.array(z.string()))
      .parse(JSON.parse(readFileSync(`test/kept/flags-${version}.json`, 'utf8')));
    expect(Object.values(kept).flat()).toHaveLength(count);
    for (const [name, released] of Object.entries(kept)) {
      const defaults = valuesOf(name, []);
      for (const flags of released) {
        expect(valuesOf(name, [flags.split(' ')[0] ?? '', ...sampleFor(flags)]), `${name} ${flags}`).not.toEqual(
          defaults,
        );
      }
    }
  },
);

test('an older spelling sets the same values as the flag that replaced it', () => {
  const aliases = COMMANDS.flatMap(({ name, command }) =>
    command.options.flatMap((option) => (option instanceof AliasOption ? [{ name, option }] : [])),
  );
  expect(aliases.length).toBeGreaterThan(20);
  for (const { name, option } of aliases) {
    const sample = sampleFor(option.flags);
    expect(valuesOf(name, [option.long ?? '', ...sample])).toEqual(
      valuesOf(name, [...option.preferred.split(' '), ...sample]),
    );
  }
});

test.for([
  ['run', '--check', '--invariant'],
  ['hunt', '--all', '--keep-going'],
  ['releases', '--all', '--level detail'],
  ['serve', '--control', '--control-port'],
  ['confirm', '--no-control', '--no-baseline'],
  ['lab grade', '--seeds', '--runs'],
])('%s %s keeps its meaning, %s', ([name, flag, preferred]) => {
  const { options = [] } = COMMANDS.find((each) => each.name === name)?.command ?? {};
  expect(options.find(({ long }) => long === flag)).toMatchObject({ preferred, hidden: true });
});

test('a flag has the same value and meaning in the help of every command', () => {
  // A note in parentheses may add a command's default. Each command saves its own kind of result with --out.
  const meaningOf = ({ long, flags, description }: Option): string =>
    long === '--out' ? (description.split(' ')[0] ?? '') : `${flags}: ${description.replace(/ \(.*\)$/, '')}`;
  const listed = COMMANDS.flatMap(({ command }) => command.options.filter(({ hidden }) => !hidden));
  const first = (option: Option): Option =>
    listed.find(({ long, short }) => (long ?? short) === (option.long ?? option.short)) ?? option;
  expect(listed.map(meaningOf)).toEqual(listed.map(first).map(meaningOf));
});

test('no help shows an older spelling', async () => {
  for (const { name, command } of COMMANDS) {
    const shown: readonly string[] = (await zablab([...name.split(' '), '--help'])).out.match(/--[\w-]+/g) ?? [];
    expect(
      command.options
        .filter(({ hidden, long = '' }) => hidden && shown.includes(long))
        .map(({ long }) => `${name} ${long}`),
    ).toEqual([]);
  }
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
    for (const option of command.options.filter(({ required, variadic, hidden }) => required && !variadic && !hidden)) {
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
