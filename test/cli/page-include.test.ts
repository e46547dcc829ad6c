// `zablab page --include` puts a directory of lessons and labs into the site.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { isCourseFile, scenariosIn } from '../../src/cli/io/scenario-files.ts';
import type { Terminal } from '../../src/cli/io/terminal.ts';
import { addToPage, readIncluded } from '../../src/cli/page-include.ts';
import { labsOf, stopsOf } from '../../src/lab/course.ts';

const root = mkdtempSync(join(tmpdir(), 'zablab-include-'));
afterAll(() => rmSync(root, { recursive: true }));

const LESSON = 'name: Mine\nbeats: [{ say: "</script> costs $& more." }]\n';
const terminal = { err: () => undefined } as unknown as Terminal;

function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(root, 'course-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return directory;
}

test('the page carries the lessons as they are, and labs without their hidden scenarios', async () => {
  const directory = directoryWith({
    'week-1/mine.yaml': LESSON,
    'my-vote/lab.yaml': 'extends: vote\n',
    'my-vote/hidden-start.yaml': 'name: Unseen\nscript: [{ until: all serving }]\n',
    'my-vote/solution.ts': '// Unseen',
  });

  const html = addToPage(readFileSync('index.html', 'utf8'), await readIncluded(directory, terminal));
  const carried = (id: string): Record<string, object> =>
    JSON.parse(new RegExp(`id="${id}">(.*?)</script>`).exec(html)![1]!);
  expect(carried('zablab-scenarios')).toEqual({ mine: LESSON });
  const files = Object.keys(carried('zablab-labs')['my-vote']!);
  expect(files).toContain('handout.md');
  expect(files.filter((name) => /hidden|solution/.test(name))).toEqual([]);
  expect(html).not.toContain('Unseen');
});

test.for([
  [{ 'notes.txt': '' }, 'has no lessons'],
  [{ 'a/mine.yaml': LESSON, 'b/mine.yml': LESSON }, '"mine" appears twice'],
  [
    { 'a.yaml': 'name: x\nbeats: [{ say: x, experiment: { name: own/b } }]' },
    `step 1 of "a" can't be shown: there's no experiment "own/b"`,
  ],
  [{ 'bad.yaml': 'name: x\nbeats: [{ say: x, until: s9 is down }]' }, 'bad.yaml:2'],
] as const)('it refuses %j', async ([files, message]) => {
  await expect(readIncluded(directoryWith(files), terminal)).rejects.toThrow(message);
});

test('it names the files that it skips', async () => {
  const said: string[] = [];
  const directory = directoryWith({ 'mine.YAML': LESSON, 'other.yaml.txt': LESSON, '.DS_Store': '' });
  const { scenarios } = await readIncluded(directory, {
    err: (text: string) => said.push(text),
  } as unknown as Terminal);
  expect([...scenarios.keys()]).toEqual(['mine']);
  expect(said.at(-1)).toMatch(/^skipped other\.yaml\.txt, because/);
});

const courseOf = (...stops: string[]): string =>
  `title: Mine\nparts:\n  - title: Monday\n    stops:\n${stops.map((stop) => `      - ${stop}\n`).join('')}`;

async function include(directory: string) {
  const said: string[] = [];
  const included = await readIncluded(directory, { err: (text: string) => said.push(text) } as unknown as Terminal);
  return { ...included, said, warnings: said.filter((text) => text.startsWith('Warning')) };
}

test('a course in the first version of the format opens with all of its stops', async () => {
  const { course, scenarios, warnings } = await include('test/kept/course-1');
  expect(course).toMatchObject({
    title: 'Week 7, ZooKeeper',
    goal: "You'll know *when a write is safe*.",
    hasExtras: false,
  });
  expect(stopsOf(course!)).toMatchObject([
    { kind: 'page', id: 'warm-up' },
    { kind: 'lesson', title: 'Who becomes the leader?' },
    { kind: 'lesson', title: 'Why two out of three is enough' },
    { kind: 'lesson', id: 'own/own-writes', about: 'Another server may be behind.', challenges: [2] },
    { kind: 'lecture', id: 'own/slow-follower', about: 'Does one slow follower slow down a write?' },
    { kind: 'lecture', id: 'failures/leader-crash' },
    { kind: 'page', id: 'zab' },
    { kind: 'lab', id: 'exam', number: 1, offeredBy: 'lessons/01-the-machine-in-both-pairs' },
    { kind: 'lesson', id: 'lessons/08-bob-in-the-rain' },
  ]);
  expect([[...scenarios.keys()], warnings]).toEqual([['own-writes', 'slow-follower'], []]);
});

test('a course can list a kind of problem, or a problem of its own', async () => {
  const files = { 'course.yaml': courseOf('practice/reads', 'own/quiz'), 'quiz.yaml': 'name: Quiz\nproblem: winners' };
  expect(stopsOf((await include(directoryWith(files))).course!)).toMatchObject([
    { kind: 'practice', id: 'reads', title: 'What can Bob read?' },
    { kind: 'practice', id: 'own/quiz', title: 'Quiz' },
  ]);
});

test.for([
  [courseOf('lessons/02-one-two-don'), /course.yaml:5:9: .*Did you mean lessons\/02-one-two-done\?/],
  [courseOf('zab', 'mine.yaml'), /course.yaml:6:9: .*Did you mean own\/mine\?/],
  [courseOf('vote'), /course.yaml:5:9: .*Did you mean labs\/vote\?/],
  [courseOf('labs/01-who-should-lead'), /course.yaml:5:9: .*labs\/vote \(lab 1\)/],
  [courseOf('practice/winner'), /course.yaml:5:9: .*Practice has practice\/winners, /],
  [courseOf('xyzzy'), /course.yaml:5:9: .*own\/NAME/],
  [courseOf('own/mine', 'own/mine'), /course.yaml:6:9: .*already in the course/],
  [courseOf('own/week 2'), /course.yaml:5:9: .*Rename it/],
  [courseOf('{ lab: vote }'), /course.yaml:5:9: each item of "stops" must be text/],
  [courseOf('zab').replace('stops', 'stop'), /course.yaml:4:5: .*did you mean stops/],
  ['title: Mine\nparts: []', /course.yaml:2:8: "parts" is empty/],
  ['', /"title" is missing/],
] as const)('a mistake in a course gets its line: %j', async ([course, message]) => {
  await expect(
    include(directoryWith({ 'course.yaml': course, 'mine.yaml': LESSON, 'week 2.yaml': LESSON })),
  ).rejects.toThrow(message);
});

test('it warns about a lab that comes before its lessons', async () => {
  const text = courseOf('lessons/01-the-machine-in-both-pairs', 'labs/vote', 'lessons/04-who-gets-the-crown');
  const { course, warnings } = await include(directoryWith({ 'course.yaml': text, 'mine.yaml': LESSON }));
  expect(warnings).toEqual([
    expect.stringMatching(
      /course.yaml:6:9: labs\/vote builds on lessons\/04-who-gets-the-crown \("Who becomes the leader\?"\)\. Add it/,
    ),
  ]);
  expect(labsOf(course!)).toMatchObject([{ number: 1, offeredBy: 'lessons/01-the-machine-in-both-pairs' }]);
});

const MATERIAL = {
  'mine.yaml': 'name: x\nnext: [own/more, own/exam]\nbeats: [{ say: x, experiment: { name: own/table } }]',
  'more.yaml': 'name: x\nbeats: [{ say: x, pitfall: own/trap }]',
  'trap.yaml': LESSON,
  'table.yaml': 'seeds: 1..2\nscript: [{ wait: 1s }]',
  'draft.yaml': LESSON,
  'quiz.yaml': 'problem: winners',
  'exam.yaml': 'problem: winners',
  'varied.yaml': 'problem: winners\nvary: { size: [3, 5] }\nensemble: { servers: $size }',
  'my-vote/lab.yaml': 'extends: vote\n',
};

test.for([
  [courseOf('own/mine', 'own/quiz'), 'mine more quiz table trap', 'own/draft, own/exam, own/varied, and labs/my-vote'],
  [`extras: true\n${courseOf('own/quiz')}`, 'draft mine more quiz table trap my-vote', 'own/exam and own/varied'],
  [null, 'draft mine more table trap my-vote', 'own/exam, own/quiz, and own/varied'],
] as const)('a site has its stops, what they use, and extras that are no problems: %#', async ([course, has, left]) => {
  const files = course === null ? MATERIAL : { ...MATERIAL, 'course.yaml': course };
  const { scenarios, labs, said } = await include(directoryWith(files));
  expect([...scenarios.keys(), ...labs.keys()].join(' ')).toBe(has);
  expect(said.join('')).toContain(`left out ${left}.`);
});

test("a pitfall has steps, but isn't one of a course's lessons", async () => {
  const { course } = await include(directoryWith({ 'course.yaml': courseOf('pitfalls/wiping-a-voter') }));
  expect(stopsOf(course!)).toMatchObject([{ kind: 'scenario' }]);
});

test('a course needs no other file, and may be saved on Windows', async () => {
  const directory = directoryWith({});
  writeFileSync(join(directory, 'Course.yml'), `\ufeff${courseOf('zab').replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(stopsOf((await include(directory)).course!)).toEqual([{ kind: 'page', id: 'zab' }]);
});

test('a lesson named course.yaml stays a lesson, and `zablab run` passes over a course', async () => {
  const directory = directoryWith({ 'course.yaml': LESSON });
  expect(await include(directory)).toMatchObject({ course: null, scenarios: new Map([['course', LESSON]]) });
  expect(isCourseFile(join(directory, 'course.yaml'))).toBe(false);
  expect(scenariosIn('test/kept/course-1').filter((path) => path.endsWith('course.yaml'))).toEqual([]);
});

test.for([
  ['name: Mine\nuntil: 5s\n', false],
  [courseOf('zab').replace('Monday', '"Sessions, clients: the basics"'), true],
  [courseOf('zab').replace('title', 'name'), true],
] as const)('only its top-level keys tell a course from a scenario: %j', ([text, isCourse]) => {
  expect(isCourseFile(join(directoryWith({ 'course.yaml': text }), 'course.yaml'))).toBe(isCourse);
});

test('a course under another name, or in place of its directory, gets the way to include it', async () => {
  const directory = directoryWith({ 'one-week.yaml': courseOf('zab') });
  await expect(include(directory)).rejects.toThrow(/one-week.yaml: this is a course, not a scenario.*DIR\/course.yaml/);
  await expect(include(join(directory, 'one-week.yaml'))).rejects.toThrow(
    `is a file. Name its directory, as in --include ${directory}`,
  );
});
