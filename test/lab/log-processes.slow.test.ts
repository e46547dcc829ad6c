// Lab 7's programs as processes: the lines behind their actions, grading without named pipes, and failures of the
// grader's own tools.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { gradeLogLab } from '../../src/cli/workers/log-grader.ts';
import { openProcessPool } from '../../src/cli/workers/student-process.ts';
import { clearWorkspace, makeWorkspace, openEmptyFolder } from '../../src/cli/workers/student-workspace.ts';
import { readTrace } from '../../src/lab/trace/read.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { skipPacking } from './skip-packing.ts';
import { solutionOf } from './solutions.ts';

/** Hides every tool, including mkfifo. Returns the only directory on the PATH. */
function emptyPath(): string {
  const folder = newFolder();
  vi.stubEnv('PATH', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

test.for([
  ['typescript', 'log.ts', 'refuse(request);', "act('persist', { values: {} }); send('s1', 1); answer(request, 'no');"],
  ['javascript', 'log.js', 'refuse(request);', "persist({}); send('s1', 1); answer(request, 'no');"],
  ['python', 'log.py', 'refuse(r) ', 'persist(); send("s1", 1); answer(r, "no") '],
] as const)(
  'a failure in %s names the line behind each action',
  { tags: ['release'] },
  async ([language, file, found, wrong]) => {
    skipPacking();
    const folder = join(newFolder(), 'ann');
    await zablab(['lab', 'start', 'log', folder, '--language', language]);
    const source = readFileSync(join(folder, file), 'utf8').replace(found, wrong);
    const line = source.split('\n').findIndex((text) => text.includes(wrong)) + 1;
    writeFileSync(join(folder, file), source);
    const { out } = await zablab(['lab', 'grade', folder, '--step', '1', '--runs', '1', '--out', join(folder, 'runs')]);
    expect(out).toMatch(new RegExp(`s1 tells .* \\(${file}:${line}\\)`));
    expect(out).toContain('sends `1` to s1');
    const { events, sources } = readTrace(
      readFileSync(join(folder, 'runs/ann-log-1-rerun.trace.json'), 'utf8'),
      'trace',
    );
    const actions = events.flatMap((event) => (event.type === 'call' ? [] : event.actions));
    expect(actions.map(({ lines }) => lines)).toEqual(actions.map(() => [{ file, line }]));
    expect(sources).toEqual([[file, source]]);
  },
);

test('without named pipes, a run has the same events', { tags: ['release'] }, async () => {
  const task = {
    lab: 'log',
    file: 'log.ts',
    source: solutionOf('log'),
    scenarios: [],
    seed: 1,
    seeds: 1,
    steps: [4],
    rerun: { seed: 3 },
  };

  const usual = await gradeLogLab(task, () => {});
  emptyPath();
  expect(usual).toMatchObject({ grade: { points: 15, marks: [{ trace: expect.any(String) }] } });
  expect(await gradeLogLab(task, () => {})).toEqual(usual);
});

test.for([
  ['throw new Error("Zoë")', /exited[^]*Zoë/, 5000],
  ['for (;;) fs.writeSync(1, "x".repeat(9999))', /printed more than/, 5000],
  ['setInterval(() => {}, 999)', /didn't respond/, 20],
] as const)('without named pipes, `%s` is reported', ([code, message, patienceMs]) => {
  emptyPath();
  const workspace = makeWorkspace();
  openEmptyFolder(workspace);
  onTestFinished(() => clearWorkspace(workspace));
  const pool = openProcessPool({ argv: [process.execPath, '-e', code], around: '', workspace, patienceMs }, true);
  expect(pool.take().ask('{}')).toMatchObject({ protocolError: expect.stringMatching(message) });
  expect([...workspace.groups].filter((pid) => pid !== 0)).toEqual([]);
});

test('a saved "doesn\'t compile" is tried again with the new compiler', async () => {
  const [tools, student, saved] = [emptyPath(), newFolder(), newFolder()];
  writeFileSync(join(student, 'log.go'), 'package main');
  for (const version of ['go1.19', 'go1.22']) {
    writeFileSync(join(tools, 'go'), `#!/bin/sh\necho ${version} >&2; exit 1`, { mode: 0o755 });
    expect((await zablab(['lab', 'grade', student, '--out', saved])).out).toContain(`doesn't compile: ${version}`);
  }
});
