// A program that misnames a Stat's field gets a warning, and runs as it would without one.

import { expect, test } from 'vitest';
import { describeUnknownStatField } from '../../src/library/client/stat-fields.ts';
import { statRows } from '../../src/zookeeper/client/zkcli-result.ts';
import { runProgram } from './run-program.ts';

const run = (body: string) => runProgram(`export async function app(zk) {\nawait zk.create('/a');\n${body}\n}`);
const warningsOf = (body: string): string[] => run(body).result.warnings.map(({ text }) => text);

test.for([
  "(await zk.get('/a')).stat",
  "await zk.exists('/a')",
  "await zk.set('/a', '')",
  "(await zk.multi([{ set: '/a', data: '' }]))[0]",
])('dataVersion of %s is named with its line', (stat) => {
  expect(warningsOf(`const stat = ${stat};\nconst { dataVersion } = stat;`)).toEqual([
    expect.stringContaining(
      'app read undefined at app.ts:4, because a Stat has no field "dataVersion". Did you mean version?',
    ),
  ]);
});

test('every name that zkCli prints is a field, or leads to the one that it shows', () => {
  const stat = JSON.parse(run("console.log(await zk.exists('/a'));").printed[0]!);
  const fields = Object.keys(stat);

  for (const field of fields) {
    const changed = statRows({ ...stat, [field]: field === 'ephemeralOwner' ? '77' : 77 });
    const [name] = changed.find(([, value], i) => value !== statRows(stat)[i]![1])!;
    if (name !== field) expect(describeUnknownStatField(name, fields)).toContain(`Did you mean ${field}?`);
  }
});

test('the warning changes no run, however often the field is read', () => {
  const writeWith = (version: string) =>
    run(
      `const stat = await zk.exists('/a'); let v; for (let i = 0; i < 3000; i++) v = ${version}; await zk.set('/a', 'x', v);`,
    ).result;
  expect(writeWith('stat.dataVersion')).toMatchObject({ ok: true, traceHash: writeWith('undefined').traceHash });
});

test('a Stat is still a plain object, which can be probed and extended without a warning', () => {
  const { printed, result } = run(`const stat = await zk.exists('/a');
    console.log('dataVersion' in stat, stat.code, structuredClone(stat).version, Object.getPrototypeOf(stat) === Object.prototype);
    stat.dataVersion = 7;
    console.log(stat.dataVersion);`);
  expect([printed, result.warnings]).toEqual([['false undefined 0 true', '7'], []]);
});
