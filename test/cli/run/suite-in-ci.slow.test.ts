// What a CI job needs from a suite: a recipe that passes correct tests, few threads, and a report after an
// interruption.

import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { blocksOf, commandsOf } from '../../manual/blocks.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode, startNode } from '../../support/node-process.ts';
import { repeats } from '../../support/sample.ts';

const COMMAND = resolve('src/cli/zablab.mjs');
const FOLLOWER_RESTART = `timing: realistic
clients: [{ name: app, servers: s2 }]
script: [until: all serving, app: create /a 0, workload: { clients: app, do: set /a $n, rate: 20/s }, { kill: s1, for: 1s }, wait: 2s]
expect: [app has lost below 1]`;

function projectOf(texts: readonly string[]) {
  const cwd = newFolder();
  const [tests, junit] = [join(cwd, 'tests'), join(cwd, 'results.xml')];
  mkdirSync(tests);
  texts.forEach((text, i) => writeFileSync(join(tests, `${i}.yaml`), text));
  return { cwd, tests, junit };
}

/** Returns Node's flags for running this code whenever the command starts a thread. */
const onThread = (code: string): string[] => ['--import', `data:text/javascript,process.on('worker', () => ${code})`];

test("the guide's recipe for CI passes the guides' correct scenarios, all on one thread", { tags: ['release'] }, () => {
  const blocks = ['docs/scenarios.md', 'docs/tutorial.md'].flatMap(blocksOf);
  const correct = blocks.flatMap(({ file, code }) =>
    file?.endsWith('.yaml') === true && file !== 'tests/failover.yaml' ? code : [],
  );
  const recipe = blocks.flatMap(({ code }) => commandsOf(code)).find(({ command }) => command.includes('--junit'))!;
  const { cwd, junit } = projectOf([...correct, FOLLOWER_RESTART]);

  const command = recipe.command.replace('1..20', `1..${repeats(20, 4)}`);
  const words = [...onThread("console.error('thread')"), COMMAND, ...command.split(' ').slice(2), '--jobs', '1'];
  const { status, stdout, stderr } = runNode(words, { cwd });

  expect(correct.length).toBeGreaterThan(3);
  expect(status, stdout).toBe(0);
  expect(stderr.match(/^thread$/gm)).toHaveLength(1);
  expect(readFileSync(junit, 'utf8')).toContain(`tests="${correct.length + 1}" failures="0"`);
});

test('an interrupted suite replaces the report with its results so far, and skips the rest', async () => {
  const { tests, junit } = projectOf(['expect: [s1 is down]', 'name: b', 'name: c']);
  writeFileSync(junit, '<testsuites name="earlier"/>');

  expect(await zablab(['run', tests, '--junit', junit], { interruptAfter: 0 })).toMatchObject({ code: 130 });
  expect(readFileSync(junit, 'utf8')).toContain('tests="3" failures="1" errors="0" skipped="2"');
});

test("a sweep's report has an invalid file's error as text, and skips the files that it didn't reach", async () => {
  const { tests, junit } = projectOf([
    'script: [kil: s1]',
    'script: [until: all serving]',
    'script: [until: all serving]',
  ]);

  await zablab(['hunt', tests, '--sweep', '--junit', junit], { interruptAfter: 0 });

  const xml = readFileSync(junit, 'utf8');
  expect(xml).toMatch(/message="[^"\\]*">.*kil.*\n *For example: kill: s1<\/failure>/);
  expect(xml).toMatch(/2\.yaml.*\n *<skipped/);
});

test("an interrupted hunt says what it's finishing, and has saved its progress by then", async () => {
  const out = newFolder();
  const words = [
    ...onThread("setTimeout(() => process.emit('SIGINT'))"),
    COMMAND,
    'hunt',
    '--strategy',
    'walks',
    '--jobs',
    '1',
    '--out',
    out,
  ];

  const child = startNode(words);

  let err = '';
  child.stderr.on('data', (text) => {
    err += String(text);
    if (err.includes('finishing')) child.kill('SIGINT');
  });

  expect(await once(child, 'close')).toEqual([130, null]);
  expect(err).toContain('finishing the seeds in progress');
  expect(JSON.parse(readFileSync(join(out, 'hunt.json'), 'utf8'))).toMatchObject({ complete: false });
});
