// Instructors' labs, and what the small labs tell a student.

import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { adaptHandout } from '../../src/lab/directory/handout.ts';
import { loadLab, taskForLab } from '../../src/lab/directory/load.ts';
import { isProgramLab } from '../../src/lab/lab.ts';
import { checkProgram } from '../../src/lab/replicated-log/check-program.ts';
import { gradeLogSteps } from '../../src/lab/replicated-log/log-lab.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { describeUnmetExpectation } from '../../src/text/unmet-expectation.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { everyNth } from '../support/sample.ts';
import { edited, RAFT } from './log/edits.ts';
import { inProcess } from './log/in-process.ts';
import { skipPacking } from './skip-packing.ts';
import { gradeOf, solutionOf } from './solutions.ts';

/** Saves the manual's example files, a lab about a server's rule, and these. */
function examples(more: Readonly<Record<string, string>> = {}): string {
  const folder = newFolder();
  cpSync('test/kept/lab/directories/commit-lab', join(folder, 'commit-lab'), { recursive: true });
  const manual = ['docs/own-labs.md', 'docs/reference/course.md'].map((page) => readFileSync(page, 'utf8')).join('');
  const blocks = [...manual.matchAll(/^```\w+\n(?:#|\/\/) (\S+)\n([^]*?)^```/gm)];
  for (const [path, text] of [...blocks.map((block) => [block[1]!, block[2]!] as const), ...Object.entries(more)]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }

  return folder;
}

test('a new lab is handed out without its secrets, graded, and its failing runs open without it', async () => {
  skipPacking();
  const at = examples({
    'commit-lab/solution.ts': '',
    'commit-lab/hidden-1.yaml': 'name: a\nscript:\n  - until: all serving\n',
  });

  const [lab, student] = [join(at, 'commit-lab'), join(at, 'ann')];
  expect(await zablab(['lab', 'start', lab, student])).toMatchObject({ code: 0 });
  expect(readdirSync(student, { recursive: true }).join()).not.toMatch(/solution|hidden/);
  expect(readFileSync(join(student, 'README.md'), 'utf8')).not.toContain('How many servers');
  expect(readFileSync(join(student, 'hints/1.md'), 'utf8')).toContain('How many servers');
  const grade = (...more: string[]) => zablab(['lab', 'grade', student, '--runs', '1', '--jobs', '1', ...more]);
  expect((await grade('--out', join(student, 'runs'))).out).toMatch(
    /^commit: 0 of 100\b.*\n +Fix this first .*\n +your `commits\(false, \[3\]\)` returned true/,
  );

  expect(await zablab(['run', join(student, 'runs/ann-commit-1.yaml')])).toMatchObject({ code: 1, err: '' });
  expect(await grade('--secret', 'winter')).toMatchObject({ code: 2, err: expect.stringContaining('--lab DIR') });
  writeFileSync(join(student, 'commit.ts'), 'export const commits = (isQuorum: boolean) => isQuorum;');
  expect(await grade('--lab', lab, '--secret', 'winter')).toMatchObject({
    code: 0,
    err: '',
    out: expect.stringContaining('1 of 1 hidden runs'),
  });
});

test("a hunt takes a bug in a lab's format", async () => {
  const bug = join(examples({ 'eager.mjs': 'export const containsQuorum = () => false;' }), 'eager.mjs');
  expect(await zablab(['hunt', '--bug', bug, '--seeds', '1..1', '--jobs', '1', '--out', newFolder()])).toMatchObject({
    code: 1,
    out: expect.stringContaining('eager@'),
  });
});

test("an instructor's directory keeps a name that lab 5 took later", () => {
  const names = ['repair', '5', 'lock'];
  const before = process.cwd();
  process.chdir(examples(Object.fromEntries(names.map((name) => [`${name}/lab.yaml`, 'extends: vote']))));
  onTestFinished(() => process.chdir(before));
  expect(names.map((name) => requireLab(name, 'test').id)).toEqual(['vote', 'vote', 'lock']);
});

test('a variant leaves out the hints, and inherits the rest', () => {
  const { hints, files } = requireLab(join(examples(), 'exam'), 'test');
  const original = requireLab('vote', 'test');
  expect([hints, original.hints.length, files['starter.ts']]).toEqual([[], 3, original.files['starter.ts']]);
});

test("a milestone has its own points, and an instructor's schedule can fail a step", () => {
  const lab = requireLab(join(examples(), 'milestone'), 'test');
  if (!isProgramLab(lab)) throw new Error('not lab 7');

  const marksFor = (source: string) => {
    const programs = inProcess(source);
    const check = checkProgram({ used: programs, fresh: programs }, lab, 0, 1);
    for (let next = check.next(); ; next = check.next()) if (next.done === true) return gradeLogSteps(next.value);
  };

  expect(marksFor(RAFT).map(({ points }) => points)).toEqual([40, 60]);
  const forgetful = marksFor(edited(RAFT, [['disk: Disk) {', 'disk: Disk) {\n    disk = {};']]));
  expect(forgetful[1]?.why[1]).toContain('what happens when a follower restarts with the only reachable copy');
});

test("a milestone's handout has its points, and a schedule outside its steps gets a warning", async () => {
  skipPacking();
  const at = examples({ 'milestone/lab.yaml': 'extends: log\nsteps: { 3: 40, 4: 60 }' });
  const start = (from: string) => zablab(['lab', 'start', join(from, 'milestone'), join(from, 'ann')]);
  expect(await start(at)).toMatchObject({ code: 0, err: expect.stringContaining('"step: 5", but') });
  expect(readFileSync(join(at, 'ann/README.md'), 'utf8')).toMatch(
    /^# .*\n\n.*gives 40 points for step 3 and 60 points for step 4/,
  );

  expect((await start(examples())).err).not.toContain('Warning');
});

test("a handout names the student's file, and notes only points that differ from its own", () => {
  const load = (files: Record<string, string>) => loadLab('x', files, ({ id }) => requireLab(id, 'test').files);
  for (const id of ['happen', 'vote', 'order', 'sync', 'lock', 'repair', 'find', 'log']) {
    expect(adaptHandout(load({ 'lab.yaml': `extends: ${id}` }), 'a.ts')).not.toContain('This assignment');
  }

  const variant = { 'lab.yaml': 'extends: vote\npoints: { public: 5 }' };
  expect(adaptHandout(load(variant), 'vote.ts')).toContain('gives 5 points for the public');
  expect(adaptHandout(load({ ...variant, 'handout.md': 'Mine\n' }), 'vote.ts')).toBe('Mine\n');
  const log = requireLab('log', 'test');
  if (!isProgramLab(log)) throw new Error('not lab 7');

  expect(adaptHandout({ ...log, languages: ['.ts'] }, 'log.ts')).not.toContain('starter.py');
});

test.for([
  ['export const offer = (zk) => zk.get("/q");', /timed out.*\nuser1's last answer to a call was an error.*NONODE/],
  ['let n = 0; export async function offer(zk) { await (n++ ? 0 : zk.get("/q")); }', /^checker failed an assertion.*$/],
  ['export { offer } from "./mine.ts";', /can't import ".\/mine.ts".* keep all your code in queue.ts/],
] as const)("a recipe's grade names the student's mistake: %s", async ([offer, why]) => {
  const task = taskForLab(requireLab(join(examples(), 'queue-lab'), 'test'));
  const { marks } = await gradeInSandbox({
    ...task,
    source: `${offer}\nexport function take() {}`,
    file: 'queue.ts',
    seed: 0,
    seeds: 1,
  });
  expect(marks[0]?.why.join('\n')).toMatch(why);
});

test('lab directories of version 0.4.0 still open', async () => {
  const kept = 'test/kept/lab/directories';
  const at = examples({ 'ann/commit.ts': readFileSync(`${kept}/commit-lab/starter.ts`, 'utf8') });
  const { out } = await zablab([
    'lab',
    'grade',
    join(at, 'ann'),
    '--lab',
    `${kept}/commit-lab`,
    '--runs',
    '1',
    '--jobs',
    '1',
  ]);

  expect(out).toMatch(/^commit: 0 of 100\b.*\n +Fix this first .*\n +your `commits/);
  expect(JSON.stringify(requireLab(`${kept}/milestone`, 'test'))).toContain('restarts with the only reachable copy');
});

test('--step grades and exports a milestone', { tags: ['release'] }, async () => {
  const at = examples({ 'ann/log.py': readFileSync('test/lab/log/reference.py', 'utf8') });
  const grade = (steps: string) =>
    zablab([
      'lab',
      'grade',
      join(at, 'ann'),
      '--runs',
      '1',
      '--jobs',
      '1',
      '--step',
      steps,
      '--csv',
      join(at, 'g.csv'),
    ]);

  expect(await grade('1,2,4')).toMatchObject({ code: 0 });
  expect(readFileSync(join(at, 'g.csv'), 'utf8')).toContain('ann,log,30,30');
  expect(await grade('3..1')).toMatchObject({ code: 2 });
});

test.for<[Record<string, string>, RegExp]>([
  [{}, /^x\/lab.yaml: this file is missing/],
  [{ 'lab.yaml': 'extends: vote\nhint: []' }, /^x\/lab.yaml:2:1: unknown key "hint": did you mean hints/],
  [{ 'lab.yaml': 'id: vote' }, /is a built-in lab/],
  [{ 'lab.yaml': 'id: a\ntitle: A\nexports: [commit]' }, /3:11: unknown decision "commit"/],
  [{ 'lab.yaml': 'id: a\ntitle: A\nexports: [commits]' }, /handout.md: this file is missing/],
  [{ 'lab.yaml': 'extends: log\nsteps: [9]' }, /unknown step "9"/],
  [
    { 'lab.yaml': 'extends: log', 'hidden-a.yaml': 'step: 6\nabout: a\nscript:\n  - crash: D' },
    /hidden-a.yaml:4:12: unknown server "D"/,
  ],
  [
    { 'lab.yaml': 'extends: log', 'hidden-a.yaml': 'step: 6\nabout: a\nscript:\n  - retire: A, B' },
    /a majority must stay/,
  ],
  [{ 'lab.yaml': 'extends: log', 'hidden-a.yaml': 'step: 3\nabout: a\nscript:\n  - write: A' }, /has no clients/],
])('an invalid lab is refused: %j', ([files, message]) => {
  expect(() => loadLab('x', files, ({ id }) => requireLab(id, 'test').files)).toThrow(message);
});

test.for(everyNth(['vote', 'order', 'sync', 'lock'], 3))(
  'the starter of %s earns nothing, even with a cosmetic change',
  { tags: ['release'] },
  async (id) => {
    const task = taskForLab(requireLab(id, 'test'));
    const { points, marks } = await gradeInSandbox({
      ...task,
      source: `${task.starter}\nconst unused = 1;`,
      file: `${id}.ts`,
      seed: 0,
      seeds: 1,
    });
    expect([points, marks.length > 1]).toEqual([0, true]);
  },
);

test('half a solution earns its points', async () => {
  const source = solutionOf('vote', [['> voters.length / 2', '>= voters.length / 2']]);
  const { points } = await gradeInSandbox({
    ...taskForLab(requireLab('vote', 'test')),
    source,
    file: 'vote.ts',
    seed: 0,
    seeds: 1,
  });
  expect(points).toBe(83);
});

test('a failure has the output of the call that made the wrong decision, and its event', async () => {
  const source =
    "export function planSync(q) { console.log('at', { zxid: q.peerLastZxid % 2 ** 32 }); return { mode: 'DIFF', proposals: [] }; }";
  const [mark] = (await gradeOf('sync', source, 1)).marks;
  const [, counter] = /last zxid is \d+\.(\d+)/.exec(mark?.why[0] ?? '') ?? [];
  expect(mark?.output).toEqual([`at {"zxid":${counter}}`]);
  expect(mark?.event).toBeGreaterThan(0);
});

test.for([
  ['/motd = new on all', 's1: new; s2: new; s3: old', 'Expected /motd to be "new" on every server, but s3 has "old".'],
  ['/motd = new on s1, s2', 's1: missing; s2: new', `Expected /motd to be "new" on s1, s2, but s1 doesn't have it.`],
  ['until: all serving', 'timed out; s1: down', 'Not every server started serving in time: s1 (down).'],
  ['check: no leader', 's2 is the leader', 'Expected "no leader", but the run had this instead: s2 is the leader.'],
] as const)('an unmet expectation is a sentence: %s', ([expected, found, sentence]) => {
  expect(describeUnmetExpectation(expected, found)).toBe(sentence);
});

const PLACE = '  # Your lines begin here.\n  # Your lines end here.\n';
const PROBLEM = `name: Down\nscript:\n  - until: all serving\n${PLACE}expect: [s1 is down]\n`;

test.for([
  ['LF', PROBLEM],
  ['CRLF', PROBLEM.replaceAll('\n', '\r\n')],
] as const)('a problem that a variant of lab 0 adds is in the starter, and is graded (%s)', async ([, problem]) => {
  skipPacking();
  const at = examples({ 'sheet/lab.yaml': 'extends: happen', 'sheet/public-6-down.yaml': problem });

  const [lab, student] = [join(at, 'sheet'), join(at, 'ann')];
  await zablab(['lab', 'start', lab, student]);
  const answers = join(student, 'happen.yaml');
  writeFileSync(answers, readFileSync(answers, 'utf8').replace(/(?<=public-6-down:\n).*/, '  - kill: s1'));
  expect((await zablab(['lab', 'grade', student, '--lab', lab, '--jobs', '1'])).out).toContain('25 of 125');
});

test.for([
  ['no comments', PROBLEM.replace(PLACE, '')],
  ['another indentation', PROBLEM.replace('  - until', '- until')],
] as const)('a variant of lab 0 is refused if its problem has %s', async ([, problem]) => {
  skipPacking();
  const at = examples({ 'sheet/lab.yaml': 'extends: happen', 'sheet/public-6-down.yaml': problem });

  const { err } = await zablab(['lab', 'start', join(at, 'sheet'), join(at, 'ann')]);
  expect(err).toContain("public-6-down.yaml: this scenario can't be graded");
});
