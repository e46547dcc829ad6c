// Follows the guide to own labs through a hidden failure, the commands that its grade prints, a fix, and the retry.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf } from '../manual/blocks.ts';
import { zablab, type Ran } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { skipPacking } from './skip-packing.ts';

/** Its ticket is the znode's name, so a repeated call finds its own item. */
const CORRECT_QUEUE = `
const ignore = (code) => (error) => { if (error.code !== code) throw error; };

export async function offer(zk, item) {
  await zk.multi([{ create: '/seen-' + item }, { create: '/item-' + item }]).catch(ignore('NODEEXISTS'));
}

export async function take(zk, ticket) {
  for (;;) {
    await zk.sync('/');
    const names = await zk.children('/');
    if (names.includes('ticket-' + ticket)) return (await zk.get('/ticket-' + ticket)).text;

    const name = names.find((each) => each.startsWith('item-'));
    if (name === undefined) return null;
    await zk
      .multi([{ delete: '/' + name }, { create: '/ticket-' + ticket, data: name.slice(5) }])
      .catch(ignore('NONODE'))
      .catch(ignore('NODEEXISTS'));
  }
}
`;

/** A call that's repeated after a lost reply takes another item. */
const CARELESS_QUEUE = CORRECT_QUEUE.replace('for (;;) {', "for (ticket += '-' + zk.random(); ; ) {");

function enter(folder: string): void {
  const before = process.cwd();
  process.chdir(folder);
  onTestFinished(() => process.chdir(before));
}

function enterGuide(): void {
  const blocks = blocksOf('docs/own-labs.md');
  enter(newFolder());
  for (const { file, code } of blocks) {
    if (file === null) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, code);
  }
}

const run = (line: string): Promise<Ran> => zablab(line.split(' '));

/** Returns the first command for a saved run that a grade prints. */
function printedCommand({ out }: Ran): string {
  const [, line] = /^ +npx zablab (\w+ \S+\.yaml)$/m.exec(out) ?? [];
  expect(line, out).toBeDefined();
  return line!;
}

test("the queue's hidden failure can be run, explained, replayed, and retried after a fix", async () => {
  skipPacking();
  enterGuide();
  await run('lab start ./queue-lab student');
  process.chdir('student');
  const grade = (runs: number): Promise<Ran> => run(`lab grade . --lab ../queue-lab --out runs --runs ${runs}`);

  writeFileSync('queue.ts', CARELESS_QUEUE);
  const failed = await grade(10);
  expect(failed.out).toMatch(/^queue: 30 of 100/);

  const command = printedCommand(failed);
  const file = command.split(' ')[1]!;
  expect(await run(command)).toMatchObject({ code: 1, out: expect.stringContaining('but took') });
  expect((await run(`explain ${file}`)).out).toContain('but took');
  expect((await grade(1)).out).toMatch(/^The run that failed last time still fails/);

  writeFileSync('queue.ts', CORRECT_QUEUE);
  expect((await run(command)).code).toBe(0);
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0, out: expect.stringMatching(/^Reproduced /) });
  expect(await grade(1)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^The run that failed last time passes now/),
  });
});

test.for(['./exam', 'happen', 'vote', 'order', 'sync', 'lock', 'repair', 'find'])(
  "every command that the grade of %s's starter prints works",
  { tags: ['release'] },
  async (lab) => {
    skipPacking();
    enterGuide();
    await run(`lab start ${lab} student`);
    process.chdir('student');

    const { out } = await run(`lab grade . --lab ${lab.replace('./', '../')} --out runs --runs 2 --level detail`);
    const commands = [...out.matchAll(/^ +npx zablab (\w+ \S+\.yaml)$/gm)].map(([, line]) => line!);
    if (!['happen', 'find'].includes(lab)) expect(commands).not.toEqual([]);
    for (const command of commands) expect(await run(command), command).not.toMatchObject({ code: 2 });
  },
);

test('replay and shrink use the code that a practice run of 0.13.0 saved, and leave its file as it is', async () => {
  const folder = newFolder();
  cpSync('test/kept/lab/hidden-failures-0.13.0', folder, { recursive: true });
  enter(folder);
  const file = 'kim/runs/kim-quorum-2.yaml';
  const saved = readFileSync(file, 'utf8');
  writeFileSync('kim/quorum.ts', 'export const containsQuorum = (sids, voters) => sids.length > voters.length / 2;');

  expect((await run(`run ${file}`)).code).toBe(0);
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0, err: expect.stringContaining('code that is saved') });
  expect((await run(`shrink ${file} --out small.yaml`)).code).toBe(0);
  expect((await run('replay small.yaml')).out).toMatch(/^Reproduced I-/);
  expect(readFileSync(file, 'utf8')).toBe(saved);

  expect(await run('run ada/runs/ada-mark-2.yaml')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/^Running your .*mark\.ts/),
  });

  expect((await run('replay ada/runs/ada-mark-2.yaml')).code).toBe(0);
});
