// Lab 7 in Java and Go, and all five languages in the sandbox. The starters run, and get the points for their finished parts.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { gradingReportJson } from '../../src/cli/lab/json.ts';
import { gradeLogLab } from '../../src/cli/workers/log-grader.ts';
import { findSandboxProblem } from '../../src/cli/workers/student-sandbox.ts';
import type { Grade } from '../../src/lab/grade.ts';
import { stripTypes } from '../../src/library/sandbox/strip-types.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { suite, type Tool } from '../support/suites.ts';
import { edited, type Edits } from './log/edits.ts';

const starter = (ending: string): string => readFileSync(`docs/labs/07-a-log-of-your-own/starter${ending}`, 'utf8');

/** Its runs have few crashes. After each one, a process has to start, which takes longer than anything else. */
const SEED = 13;

async function graded(file: string, source: string): Promise<Grade> {
  const result = await gradeLogLab({ lab: 'log', file, source, scenarios: [], seed: SEED, seeds: 1 }, () => {});
  if ('grade' in result) return result.grade;
  throw new Error(result.notJudged);
}

const pointsOf = ({ marks }: Grade): number[] => marks.map(({ points }) => points);
/** Points of a submission that solves only the first two steps: a single server that stores its data. */
const FIRST_TWO = [5, 10, 0, 0, 0, 0, 0];

function findTool(install: string, ...command: readonly string[]): Tool<true> {
  const [name = '', ...argv] = command;
  return spawnSync(name, argv).status === 0 ? { found: true } : { install };
}

const JAVA: Edits = [
  ['    final String me;\n', '    final String me;\n    final Map<String, Object> store;\n'],
  ['        this.me = me;\n', '        this.me = me;\n        store = disk;\n'],
  [
    '        refuse(client, n, null); // step 1: answer(client, n, value) instead\n',
    `        String before = (String) store.getOrDefault("k/" + key, "");
        if (!op.equals("get") && (Long) store.getOrDefault("d/" + client, 0L) < n) {
            Map<String, Object> now = map("k/" + key, op.equals("put") ? value : before + value, "d/" + client, n);
            store.putAll(now);
            persist(now);
        }
        answer(client, n, op.equals("get") ? before : "");
`,
  ],
];

const JDK = findTool('install a JDK', 'javac', '-version');

suite('labs in Java', JDK, () => {
  test(
    'a Java solution passes the first two steps, and a compile error is reported',
    { tags: ['release'] },
    async () => {
      expect(pointsOf(await graded('log.java', edited(starter('.java'), JAVA)))).toEqual(FIRST_TWO);
      const { marks } = await graded('log.java', 'class Log {\n  int x = "";\n}');
      expect(marks[0]?.why[0]).toMatch(/Log\.java:2: error: /);
    },
  );

  test('a Java solution may have several files and a spare copy', { tags: ['release'] }, async () => {
    const source = `${edited(starter('.java'), JAVA)}\nclass User { Helper helper; }\n`;
    const helpers = { 'Helper.java': 'class Helper {}', 'Old.java': source };
    const task = { lab: 'log', file: 'log.java', source, helpers, scenarios: [], seed: SEED, seeds: 1, steps: [1] };
    expect(await gradeLogLab(task, () => {})).toMatchObject({ grade: { points: 5 } });
  });
});

const GO: Edits = [
  ['\tme     string\n', '\tme     string\n\tstore  map[string]string\n\tdone   map[string]int\n'],
  [
    '\ts := &Server{me: me}\n',
    `\ts := &Server{me: me, store: map[string]string{}, done: map[string]int{}}
\tif disk["store"] != nil {
\t\tjson.Unmarshal(disk["store"], &s.store)
\t\tjson.Unmarshal(disk["done"], &s.done)
\t}
`,
  ],
  [
    '\trefuse(r, "") // step 1: answer(r, value) instead\n',
    `\tif r.Op == "get" {
\t\tanswer(r, s.store[r.Key])
\t\treturn
\t}
\tif s.done[r.Client] < r.N {
\t\tif r.Op == "put" {
\t\t\ts.store[r.Key] = ""
\t\t}
\t\ts.store[r.Key] += r.Value
\t\ts.done[r.Client] = r.N
\t\tpersist(values{"store": s.store, "done": s.done})
\t}
\tanswer(r, "")
`,
  ],
];

const GO_COMPILER = findTool("install Debian's package golang-go", 'go', 'version');

suite('labs in Go', GO_COMPILER, () => {
  test('a Go solution passes the first two steps, and a compile error is reported', { tags: ['release'] }, async () => {
    expect(pointsOf(await graded('log.go', edited(starter('.go'), GO)))).toEqual(FIRST_TWO);
    const { marks } = await graded('log.go', 'package main\nfunc main() { x := 1 }');
    expect(marks[0]?.why.join('\n')).toMatch(/log\.go:2:15: x declared/);
  });
});

const BUBBLEWRAP: Tool<true> =
  findSandboxProblem() === null ? { found: true } : { install: "install Debian's package bubblewrap" };
const PYTHON = readFileSync('test/lab/log/reference.py', 'utf8');
const TYPESCRIPT = readFileSync('test/lab/log/reference.ts', 'utf8');

function classOf(files: Readonly<Record<string, string>>): string {
  const folder = newFolder();
  for (const [name, source] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), source);
  }
  return folder;
}

async function firstStepPoints(folder: string, ...flags: string[]): Promise<number[]> {
  const { out, err } = await zablab(['lab', 'grade', folder, '--step', '1', '--runs', '1', '--json', ...flags]);
  expect(err).toBe('');
  return gradingReportJson.parse(JSON.parse(out)).submissions.map(({ points }) => points);
}

suite('labs in bubblewrap', BUBBLEWRAP, () => {
  test('a class gets its points in each language that is installed', async () => {
    const files = {
      'ann/log.py': PYTHON,
      'bob/log.ts': TYPESCRIPT,
      'cat/log.js': stripTypes(TYPESCRIPT, 'log.ts'),
      ...('found' in JDK && { 'dan/log.java': edited(starter('.java'), JAVA) }),
      ...('found' in GO_COMPILER && { 'eve/log.go': edited(starter('.go'), GO) }),
    };
    expect(await firstStepPoints(classOf(files))).toEqual(Object.keys(files).map(() => 5));
  });

  test("only a program graded with --with '' reaches files and the network", async () => {
    const listener = createServer((socket) => socket.destroy());
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void listener.close());

    const other = join(classOf({ 'notes.txt': 'private' }), 'notes.txt');
    const attempts = [
      `open(${JSON.stringify(other)}).read()`,
      `open(${JSON.stringify(`${other}.new`)}, "w")`,
      `socket.create_connection(("127.0.0.1", ${(listener.address() as AddressInfo).port}))`,
    ];
    // It exits, and so gets no points, if one of the attempts works.
    const source = `import socket, sys
open("scratch", "w")
${attempts.map((attempt) => `try: ${attempt}; sys.exit()\nexcept OSError: pass`).join('\n')}
${PYTHON}`;

    const folder = classOf({ 'ann/log.py': source });
    expect(await firstStepPoints(folder)).toEqual([5]);
    expect(await firstStepPoints(join(folder, 'ann'), '--secret', 'winter')).toEqual([5]);
    expect(await firstStepPoints(join(folder, 'ann'))).toEqual([5]);
    expect(existsSync(`${other}.new`)).toBe(false);
    expect(await firstStepPoints(folder, '--with', '')).toEqual([0]);
  });

  test("a class's programs have limited memory, but a student's own doesn't", async () => {
    // The pages are never touched, so this takes no real memory.
    const folder = classOf({ 'ann/log.py': `import mmap\nmmap.mmap(-1, 1 << 30)\n${PYTHON}` });
    expect(await firstStepPoints(folder)).toEqual([0]);
    expect(await firstStepPoints(join(folder, 'ann'))).toEqual([5]);
  });

  suite('labs in Java', JDK, () => {
    test("a class's compiler can't see the grader's files", async () => {
      vi.stubEnv('CLASSPATH', classOf({ 'Private.java': 'class Private {}' }));
      onTestFinished(() => void vi.unstubAllEnvs());

      const folder = classOf({ 'ann/log.java': `${edited(starter('.java'), JAVA)}\nclass User { Private p; }` });
      expect(await firstStepPoints(folder)).toEqual([0]);
      expect(await firstStepPoints(join(folder, 'ann'))).toEqual([5]);
    });
  });
});
