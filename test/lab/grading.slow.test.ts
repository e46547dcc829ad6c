// No grade depends on how a submission was packaged or on the state of the grading machine.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { gradingReportJson, gradeJson } from '../../src/cli/lab/json.ts';
import { describeRegrade, gradeKey, readSavedGrade } from '../../src/cli/lab/saved-grades.ts';
import { prepareStudentProgram } from '../../src/cli/workers/student-command.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';
import { solutionOf } from './solutions.ts';

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = newFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
  return folder;
}

const grade = (folder: string, ...options: string[]) =>
  zablab(['lab', 'grade', folder, '--runs', '1', '--jobs', '1', ...options]);
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

const VOTE = solutionOf('vote');
const MARKUP = `throw new Error('expected Array<Vote> & ##[error]more');`;
const RAFT = read('test/lab/log/reference.py');
const STARTER = read('docs/labs/07-a-log-of-your-own/starter.py');

test('a spare copy of a file counts once on Gradescope and GitHub', async () => {
  const folder = folderWith({ 'vote.ts': VOTE, 'backup/vote.ts': MARKUP });
  const { code, out, err } = await grade(folder, '--gradescope', join(folder, 'r.json'), '--github');
  expect(code).toBe(0);
  expect(JSON.parse(read(folder, 'r.json'))).toMatchObject({ score: 100 });
  expect(out).toContain('Points 100/100\n');
  expect(err).toMatch(/^Skipping .*backup/);
});

test.for([
  ["another lab's file", 'vote.ts'],
  ['a misnamed file', 'syncing.ts'],
] as const)('%s gets 0 points and the expected name', async ([, name]) => {
  const folder = folderWith({ [`in/${name}`]: VOTE });
  const { code, out } = await grade(
    join(folder, 'in'),
    '--lab',
    'sync',
    '--gradescope',
    join(folder, 'r.json'),
    '--github',
  );

  const output = `Nothing to grade: found ${name}, but your file must be named sync.ts, and there must be only one.`;
  expect(JSON.parse(read(folder, 'r.json'))).toMatchObject({ score: 0, output, tests: [] });
  expect([code, out.includes(output), out.includes('Points 0/100')]).toEqual([1, true, true]);
});

test("GitHub ignores workflow commands in a student's text", async () => {
  const { out } = await grade(folderWith({ 'vote.ts': MARKUP }), '--github');
  expect(out).toMatch(/^::stop-commands::(\S+)\n[\s\S]*##\[error\][\s\S]*\n::\1::\n::warning .*\n::notice /);
});

test('a Moodle worksheet holds one lab, escapes HTML, and lists missing files', async () => {
  const folder = folderWith({ 'A_1_assignsubmission_file/vote.ts': MARKUP, 'B_2_assignsubmission_file/sync.ts': '' });
  const csv = join(newFolder(), 'm.csv');
  expect(await grade(folder, '--moodle', csv)).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('--lab'),
  });

  await grade(folder, '--moodle', csv, '--lab', '1');
  expect(read(csv)).toMatch(
    /\nParticipant 1,A,0,.*Array&lt;Vote&gt; &amp; .*\r\nParticipant 2,B,,.*must be named vote\.ts/,
  );
});

test("a student's name is escaped in the written answers", async () => {
  const folder = folderWith({
    '<b>alice/find.yaml': read('docs/labs/06-find-it-explain-it/starter.yaml').replace(/^bug-2:[\s\S]*(?=^bugs:)/m, ''),
  });
  await grade(folder, '--words', join(folder, 'w.md'));
  expect(read(folder, 'w.md')).toContain(String.raw`### \<b\>alice`);
});

test("a broken --with command leaves the submission ungraded, and the result isn't saved", async () => {
  const folder = folderWith({ 'alice/log.py': 'raise ValueError("my own bug")' });
  const [box, saved] = [join(newFolder(), 'box'), newFolder()];
  const gradeInBox = async () =>
    gradingReportJson.parse(JSON.parse((await grade(folder, '--with', box, '--out', saved, '--json')).out));
  expect(await gradeInBox()).toMatchObject({
    submissions: [],
    notJudged: [{ why: expect.stringMatching(/--with .*box/) }],
  });

  expect(readdirSync(saved)).toEqual([]);
  writeFileSync(box, '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
  expect(await gradeInBox()).toMatchObject({ submissions: [{ points: 0 }], notJudged: [] });
});

test.for([
  ['is missing', null, "isn't installed"],
  ["can't run", 'echo no namespaces >&2; exit 1', 'no namespaces'],
  ["doesn't start the interpreter", 'case "$*" in *true) exit;; esac; exit 1', 'known-good log.js'],
] as const)("a class or an archive is refused, but one directory isn't, if bubblewrap %s", async ([, script, why]) => {
  const [folder, bin] = [folderWith({ 'alice/log.js': 'process.exit();' }), newFolder()];
  if (script !== null) writeFileSync(join(bin, 'bwrap'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', script === null ? bin : `${bin}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());

  const { code, out, err } = await grade(folder);
  expect({ code, out, err }).toEqual({ code: 2, out: '', err: expect.stringContaining(why) });
  expect(err).toMatch(/Ubuntu 24.04[^]*--with ''/);
  expect((await grade(folder, '--github')).code).toBe(1);
  expect((await grade(join(folder, 'alice'))).code).toBe(1);

  const archive = join(newFolder(), 'alice.zip');
  writeFileSync(archive, zipSync({ 'log.js': Buffer.from('process.exit();') }));
  expect(await grade(archive)).toMatchObject({ code: 2, err: expect.stringContaining(why) });
});

test('a --with command with an open quote is rejected', async () => {
  const ran = await grade(folderWith({ 'log.py': RAFT }), '--with', "env 'A=b");
  expect(ran).toMatchObject({ code: 2, out: '', err: expect.stringContaining("--with: the shell can't parse") });
});

test("the time limit ends a program's children and wrapper, and removes its temporary directory", async () => {
  // Without the limit, the first response may take 30 s, which would be reported differently.
  const [temporary, folder] = [
    newFolder(),
    folderWith({ 'bob/log.py': 'import subprocess\nsubprocess.run(["sleep", "600"])\n' }),
  ];

  const wrapper = `sh -c 'echo $$ > ${join(folder, 'group')}; "$@"; true' sh`;
  const argv = ['src/cli/zablab.mjs', 'lab', 'grade', folder, '--budget', '15s', '--with', wrapper];
  const { stdout } = runNode(argv, { env: { ...process.env, TMPDIR: temporary } });
  expect(stdout).toContain('grading took more than 15 s');
  expect(readdirSync(temporary).filter((name) => name.startsWith('zablab-log'))).toEqual([]);
  const processes = (): string => spawnSync('ps', ['-A', '-o', 'pgid=,stat='], { encoding: 'utf8' }).stdout;
  await expect.poll(processes).not.toMatch(new RegExp(`^ *${read(folder, 'group').trim()} +[^Z ]`, 'm'));
});

test("a job's file names can't write outside its directory", () => {
  const outer = folderWith({ 'inner/keep': '' });
  const helpers = { '../evil.js': '', [join(outer, 'evil.js')]: '', 'x/../../evil.js': '' };
  prepareStudentProgram(
    { file: '../evil.js', source: "require('../evil.js'); require('./x');", helpers },
    join(outer, 'inner'),
  );
  expect(readdirSync(outer)).toEqual(['inner']);
});

test('lab folders and a grade folder from the last release still work', async () => {
  const saved = newFolder();
  cpSync('test/kept/lab/grades', saved, { recursive: true });
  const argv = [
    'lab',
    'grade',
    'test/kept/lab/class',
    '--runs',
    '3',
    '--secret',
    'winter',
    '--jobs',
    '1',
    '--out',
    saved,
    '--json',
  ];

  const { submissions } = gradingReportJson.parse(JSON.parse((await zablab(argv)).out));
  const before = ['ann-vote', 'ben-find'].map((name) =>
    gradeJson.parse(JSON.parse(read('test/kept/lab/grades', `${name}.json`))),
  );
  const pointsOf = (grades: typeof before): number[][] => grades.map(({ marks }) => marks.map(({ points }) => points));

  // Ann submitted the starter, which now earns nothing.
  expect(pointsOf(submissions)).toEqual([before[0]!.marks.map(() => 0), pointsOf(before)[1]]);
  expect(await zablab(['run', 'test/kept/lab/grades/ann-vote-1.yaml'])).toMatchObject({ code: 1, err: '' });
  expect(await zablab(['run', 'test/kept/lab/grades/ben-find-1.yaml'])).toMatchObject({ code: 0, err: '' });
});

test('`--out` says once that the grader changed, and whose points moved', { tags: ['release'] }, async () => {
  const saved = newFolder();
  cpSync('test/kept/lab/grades-0.7.0', saved, { recursive: true });
  const argv = [
    'lab',
    'grade',
    'test/kept/lab/sync-class',
    '--runs',
    '40',
    '--secret',
    'winter',
    '--jobs',
    '1',
    '--out',
    saved,
    '--quiet',
  ];

  expect((await zablab(argv)).out).toMatch(
    /Regraded 2 saved submissions because the grader changed. These points moved:\n {2}eve, sync: 100 → 50 .*\n {2}fay, sync: 91 → 81 .*\n$/,
  );

  expect((await zablab(argv)).out).not.toContain('Regraded');
  cpSync('test/kept/lab/grades-0.7.0', saved, { recursive: true });
  const { regraded } = gradingReportJson.parse(JSON.parse((await zablab([...argv.with(4, '1'), '--json'])).out));
  expect(regraded).toMatchObject([{ student: 'eve', before: 100, isSameInput: false }, { student: 'fay' }]);
});

test('a saved grade that records its version opens, and only another version says that it regrades', async () => {
  const file = 'test/kept/lab/grades-0.8.0/fay-sync.json';
  const kept = readSavedGrade(file);
  expect(kept).toMatchObject({ student: 'fay', version: '0.8.0', points: 91 });
  const regrade = async (version: string) => {
    const saved = folderWith({ 'fay-sync.json': JSON.stringify({ ...kept, version }) });
    const { out } = await grade('test/kept/lab/sync-class/fay', '--secret', 'winter', '--out', saved, '--json');
    return gradingReportJson.parse(JSON.parse(out)).regraded;
  };

  expect(await regrade(VERSION)).toEqual([]);
  expect(await regrade('0.7.9')).toMatchObject([{ student: 'fay', before: 91, after: 81 }]);
});

test('a saved grade keeps its wrong call, and a regrade recognizes the same input', () => {
  const kept = readSavedGrade('test/kept/lab/grades-0.9.0/fay-sync.json')!;
  expect(kept.marks.at(-1)?.call).toContain('peerLastZxid: 1.601');

  const task = { lab: 'sync', source: '', file: 'sync.ts', scenarios: [], seed: 0, seeds: 1 };
  const old = { ...kept, version: undefined, key: gradeKey(task, '0.7.0') };
  expect(describeRegrade(old, kept, task)?.isSameInput).toBe(true);
});

test('a lab 7 grade that was saved before the scripted runs existed is not reused', async () => {
  const saved = newFolder();
  cpSync('test/kept/lab/log-grades', saved, { recursive: true });
  const { out } = await grade('test/kept/lab/log-class', '--out', saved);
  expect(JSON.parse(read('test/kept/lab/log-grades/cat-log.json'))).toMatchObject({ points: 15 });
  expect(out).toMatch(/^log: 5 of 100 \(partial grade.*\n[\s\S]*what happens when old attempts/);

  // An exception in step 3 doesn't stop the later steps.
  expect(out).not.toContain('Not run');
});

test('a TypeScript file can import the main file, and stack traces use the names of both', async () => {
  const starter = read('docs/labs/07-a-log-of-your-own/starter.ts').replace('const log =', 'export const log =');
  const helper =
    "import { log } from './log.ts';\nexport function fail(): void {\n  log('hello');\n  throw new Error('oops');\n}";
  const main = `import { fail } from './helper.ts';\n${starter.replace('refuse(request);', 'fail();')}`;
  const { out } = await grade(folderWith({ 'log.ts': main, 'helper.ts': helper }), '--step', '1');
  expect(out).toMatch(/Error: oops\n +at fail \(helper\.ts:4:\d+\)\n +at Server\.onRequest \(log\.ts:\d+:/);
});

test('a traceback is shown whole, and only once', async () => {
  const { out } = await grade(folderWith({ 'log.py': STARTER.replace('refuse(r)  #', 'r["nothing"]  #') }));
  expect(out).toMatch(
    /Traceback .*\n {6}File "log\.py", line \d+, in <module>[\s\S]*in on_request\n.*r\["nothing"\][\s\S]*KeyError: 'nothing'/,
  );
  expect(out.match(/Traceback/g)).toHaveLength(1);
  expect(out).toContain('Not run. Fix step 1 first.');
});

test("the suggested --step and --seed repeat a failure with its full trace, and aren't saved as a grade", async () => {
  const forgets = STARTER.replace('refuse(r)  #', 'persist(key="y" * 200); timer("t", 9000); answer(r)  #');
  const [folder, saved] = [folderWith({ 'log.py': forgets }), join(newFolder(), 'runs')];
  const { out } = await grade(folder, '--step', '1');
  const [, seed = ''] = /For every event, add --step 1 --seed (\d+) --level detail/.exec(out) ?? [];
  expect(out).toContain(`step 1 (Single server), seed ${seed}, minimized: `);
  expect(out).not.toContain('sets timer');
  const again = await grade(folder, '--step', '1', '--seed', seed, '--level', 'detail', '--out', saved);
  expect(again.out).toContain(`Violation: linearizability (seed ${seed})`);
  expect(again.out).toMatch(/persists \{"key":"y{200}"\} \(log\.py:\d+\)\n +sets timer "t" to 9000 ms/);
  expect(again.out).not.toContain('Persistence');
  expect(readdirSync(saved).toSorted()).toEqual([
    expect.stringMatching(/^\..*last-test$/),
    expect.stringMatching(/-log-1-rerun\.trace\.json$/),
  ]);

  expect(await grade(folder, '--seed', '1', '--csv', join(saved, 'g.csv'))).toMatchObject({ code: 2 });
  expect(await grade(folderWith({ 'vote.ts': VOTE }), '--seed', '1')).toMatchObject({ code: 2 });
});

test.for([
  {
    'log.py': `import helper\n${RAFT}`,
    'helper.py': 'from inner import X',
    'inner.py': 'X = 1',
    'enum.py': 'not Python',
  },
  {
    'log.ts': `import './helper';\n${read('test/lab/log/reference.ts')}`,
    'helper.ts': "export { x } from './inner.ts';",
    'inner.ts': 'export const x: number = 1;',
    'scratch.ts': 'const',
  },
] as Record<string, string>[])('a solution may import other files, and unused ones do no harm (%#)', async (files) => {
  expect(await grade(folderWith(files), '--step', '1')).toMatchObject({
    code: 0,
    out: expect.stringContaining('log: 5 of 5'),
  });
});
