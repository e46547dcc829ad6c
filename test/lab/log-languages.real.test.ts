// Lab 7 in Java and Go, and inside a container. The starters run, and get the points for their finished parts.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeLogLab } from '../../src/cli/workers/log-grader.ts';
import type { Grade } from '../../src/lab/grade.ts';
import { suite, type Tool } from '../support/suites.ts';
import { edited, type Edits } from './log/edits.ts';

const starter = (ending: string): string => readFileSync(`docs/labs/07-a-log-of-your-own/starter${ending}`, 'utf8');

/** Its runs have few crashes. After each one, a process has to start, which takes longer than anything else. */
const SEED = 13;

async function graded(file: string, source: string, around = ''): Promise<Grade> {
  const result = await gradeLogLab({ lab: 'log', file, source, scenarios: [], seed: SEED, seeds: 1, around }, () => {});
  if ('grade' in result) return result.grade;
  throw new Error(result.notJudged);
}

const pointsOf = ({ marks }: Grade): number[] => marks.map(({ points }) => points);
const NONE = [0, 0, 0, 0, 0, 0, 0];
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

suite('labs in Java', findTool('install a JDK', 'javac', '-version'), () => {
  test('a Java solution passes the first two steps, and a compile error is reported', async () => {
    expect(pointsOf(await graded('log.java', edited(starter('.java'), JAVA)))).toEqual(FIRST_TWO);
    const { marks } = await graded('log.java', 'class Log {\n  int x = "";\n}');
    expect(marks[0]?.why[0]).toMatch(/Log\.java:2: error: /);
  });

  test('a Java solution may have several files and a spare copy', async () => {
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

suite('labs in Go', findTool("install Debian's package golang-go", 'go', 'version'), () => {
  test('a Go solution passes the first two steps, and a compile error is reported', async () => {
    expect(pointsOf(await graded('log.go', edited(starter('.go'), GO)))).toEqual(FIRST_TWO);
    const { marks } = await graded('log.go', 'package main\nfunc main() { x := 1 }');
    expect(marks[0]?.why.join('\n')).toMatch(/log\.go:2:15: x declared/);
  });
});

/** The `--with` argument from the manual. */
const AROUND = /--with '([^']*)'/.exec(readFileSync('docs/grading.md', 'utf8'))?.[1] ?? '';

suite(
  'labs in bubblewrap',
  findTool("install Debian's package bubblewrap", 'bwrap', '--ro-bind', '/', '/', '--unshare-all', 'true'),
  () => {
    test("the manual's bubblewrap command runs a program but hides the host's private directories", async () => {
      const looks = edited(starter('.py'), [
        ['        self.me = me\n', '        self.me = me\n        import os\n        log(os.listdir("/"))\n'],
      ]);
      const grade = await graded('log.py', looks, AROUND);
      expect(pointsOf(grade)).toEqual(NONE);
      const said = grade.marks.map(({ story = '' }) => story).join('\n');
      expect(said).toMatch(/prints `\[[^`]*'usr'/);
      expect(said).not.toMatch(/'(home|root|var|work)'/);
    });
  },
);
