// `lab grade` saves the traces of failed lab 7 runs.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTrace } from '../../src/lab/trace/read.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const STARTER = readFileSync('docs/labs/07-a-log-of-your-own/starter.py', 'utf8');
const IN_MEMORY = `
store = {}
def on_request(self, r):
    if r["op"] != "get":
        store[r["key"]] = (store.get(r["key"], "") if r["op"] == "append" else "") + r["value"]
    answer(r, store.get(r["key"], ""))
def __init__(self, *rest):
    store.clear()
Server.on_request, Server.__init__ = on_request, __init__
main()
`;

const STEPS = ['--step', '1,2'];

test('a failed step has a trace without the secret until the step passes', async () => {
  const [folder, out] = [newFolder(), newFolder()];
  const grade = (...more: string[]) =>
    zablab(['lab', 'grade', folder, '--runs', '1', '--jobs', '1', '--secret', 'midwinter', '--with', '', ...more]);
  const traces = (): string[] => readdirSync(out).filter((name) => name.endsWith('.trace.json'));
  writeFileSync(join(folder, 'log.py'), STARTER);
  expect((await grade('--step', '1')).out).toContain('save its trace by adding --out');

  const report = (await grade('--out', out, ...STEPS)).out;
  const [first = ''] = traces();
  expect(first).toMatch(/-log-1\.trace\.json$/);
  expect(report).toContain(`npx zablab page ${join(out, first)}\n`);
  const stepsIn = (output: string) => /^ +\d\.\d{3} s [^]*?\n\n/m.exec(output)?.[0].trim().split(/\s+/);
  expect(stepsIn((await zablab(['explain', join(out, first)])).out)).toEqual(stepsIn(report) ?? 'some steps');
  expect(report.split('\n').filter((line) => line.length > 100 && !line.includes(out))).toEqual([]);
  const text = readFileSync(join(out, first), 'utf8');
  expect(readTrace(text, first).violation?.text).toContain('got no reply');
  expect(text).not.toContain('midwinter');

  // The second grading reuses the saved grade.
  expect((await grade('--out', out, ...STEPS)).out).toContain(first);

  writeFileSync(join(folder, 'log.py'), STARTER.replace(/^main\(\)$/m, IN_MEMORY));
  await grade('--out', out, ...STEPS);
  expect(traces()).not.toContain(first);
  expect(traces().length).toBeGreaterThan(0);
});
