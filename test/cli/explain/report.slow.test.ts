import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readReproductionFiles } from '../../../src/cli/io/scenario-input.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const folder = newFolder();

test('report writes all its files, and the trace includes every event', async () => {
  const out = join(folder, 'report');
  const ran = await zablab(['report', 'bugs/zookeeper-4643', '--out', out]);
  expect(ran).toMatchObject({ code: 0, err: '' });
  const read = (name: string): string => readFileSync(join(out, name), 'utf8');
  expect(read('story.md')).toMatch(
    /\*\*I-LOSS \(no committed write is lost\)\*\* is violated at event \d+ [\s\S]*seed `1`[\s\S]*mutations: ZOOKEEPER-4643/,
  );

  expect(read('space-time.svg')).toMatch(/^<svg [\s\S]*I-LOSS violated[\s\S]*<\/svg>\n$/);
  expect(read('story.md')).toContain('](onset.svg)');
  expect(read('onset.svg')).toMatch(/^<svg [\s\S]*I-LOSS violated[\s\S]*<\/svg>\n$/);
  const { results, onset, complete } = JSON.parse(read('result.json'));
  expect(results).toMatchObject([{ property: 'I-LOSS' }]);
  expect(complete).toBe(true);
  expect(onset.at(-1)).toMatchObject({ fails: 12, runs: 12 });
  expect(read('junit.xml')).toContain('failures="1"');
  expect(read('maintainers.md')).toMatch(
    /The bug is in 3\.4\.10-3\.4\.14[\s\S]*\| s1 \| writes currentEpoch 2 .*`QuorumPeer.setCurrentEpoch`[\s\S]*confirm scenario.yaml --real s1/,
  );

  expect(read('scenario.yaml')).toContain('mutations: ZOOKEEPER-4643');

  // The trace's first line is its header.
  const { events } = JSON.parse((await zablab(['run', 'bugs/zookeeper-4643', '--json'])).out);
  expect(read('trace.ndjson').trimEnd().split('\n')).toHaveLength(1 + events);
});

test("a bug's script comes with the files that it imports", () => {
  const files = readReproductionFiles('promoted-observer-skips-log')!;
  const imports = Object.values(files).flatMap((text) => [
    ...text.matchAll(/(?<=from )trial|(?<=import_module\(')[\w-]+/g),
  ]);

  expect(imports).toHaveLength(2);
  expect(Object.keys(files)).toEqual(expect.arrayContaining(imports.map(([name]) => `${name}.py`)));
});

test('Ctrl-C stops report with partial results and exit code 130', async () => {
  const out = join(folder, 'interrupted');
  const ran = await zablab(['report', 'bugs/zookeeper-4643', '--out', out], { interruptAfter: 40, isTerminal: true });
  expect(ran.code).toBe(130);
  expect(ran.err).toContain('interrupted, so the report is incomplete');
  const { results, onset, complete } = JSON.parse(readFileSync(join(out, 'result.json'), 'utf8'));
  expect(complete).toBe(false);
  expect(results).toMatchObject([{ property: 'I-LOSS' }]);
  expect(onset).toHaveLength(2);
  expect(readFileSync(join(out, 'story.md'), 'utf8')).toContain('incomplete');
});

test('report --no-onset omits the onset chart, and a non-numeric --onset exits with 2', async () => {
  const out = join(folder, 'plain');
  const { code, out: printed } = await zablab(['report', 'bugs/zookeeper-4643', '--out', out, '--no-onset']);
  expect(code).toBe(0);
  expect(printed).not.toContain('onset.svg');
  const wrong = await zablab(['report', 'bugs/zookeeper-4643', '--out', out, '--onset', 'many']);
  expect(wrong).toMatchObject({ code: 2, err: expect.stringContaining('but got "many"') });
});

test('report --client writes a page about one client, even without a violation', async () => {
  const out = join(folder, 'client');
  const ran = await zablab(['report', 'test/kept/lock-expired.ndjson', '--out', out, '--client', '0x1a29812e1fc0000']);
  expect(ran).toMatchObject({ code: 0, err: expect.stringMatching(/^zablab: Zablab 0\.1\.0 saved this .*\n$/) });
  const page = readFileSync(join(out, 'client.md'), 'utf8');
  expect(page).toMatch(
    /## Key events[\s\S]*proposes to expire session[\s\S]*takes over and now owns[\s\S]*## Timeline[\s\S]*create -/,
  );

  const nobody = await zablab(['report', 'test/kept/lock-expired.ndjson', '--out', out, '--client', 'carol']);
  expect(nobody).toMatchObject({ code: 2, err: expect.stringContaining('"carol"') });
});

test('the client page shows only a few of many identical requests', async () => {
  const file = join(folder, 'polls.yaml');
  const polls = Array.from({ length: 10 }, () => '  - alice: get /a').join('\n');
  writeFileSync(
    file,
    `name: polls\nclients: [alice]\nscript:\n  - until: alice is connected\n  - alice: create /a x\n${polls}\n  - disconnect: alice\n`,
  );

  const out = join(folder, 'polls');
  expect(await zablab(['report', file, '--out', out, '--client', 'alice'])).toMatchObject({ code: 0 });
  const [, narration = ''] = readFileSync(join(out, 'client.md'), 'utf8').split('## Timeline');
  expect(narration.match(/get \/a(?::| →) "x"/g)).toHaveLength(3);
  expect(narration).toMatch(/get \/a 7 /);
});
