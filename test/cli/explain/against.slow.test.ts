import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainJson, type BuildComparisonJson } from '../../../src/cli/explain/explain-json.ts';
import { zablab } from '../../support/command-line.ts';
import { buildWith } from '../../support/edited-build.ts';
import { runNode } from '../../support/node-process.ts';

async function compared(scenario: string, folder: string): Promise<BuildComparisonJson> {
  const { code, out, err } = await zablab(['explain', scenario, '--against', folder, '--json']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return explainJson.parse(JSON.parse(out)).against!;
}

test(
  'explain --against names a wrong value in memory and its line, before any event shows it',
  { tags: ['release'] },
  async () => {
    const { folder, file, line } = buildWith(
      'client/read-thread.ts',
      'client.lastZxid = reply.zxid;',
      'client.lastZxid = reply.zxid - 1;',
    );

    const { state, event, changedCode } = await compared('failures/leader-crash', folder);
    expect(state).toMatchObject({ part: 'alice client', field: { path: 'lastZxid' } });
    expect(state?.event).toBeLessThan(event ?? 0);
    expect(state?.field.writtenHere[0]).toMatchObject({ file, line });
    expect(state?.field.writtenThere[0]).toMatchObject({ file, line, text: expect.stringContaining('reply.zxid - 1') });
    expect(changedCode).toMatchObject([{ file, here: [{ line }], there: [{ line }] }]);
  },
);

test(
  'explain --against names the line that requested an effect which the other build drops',
  { tags: ['release'] },
  async () => {
    const { folder, file, line } = buildWith(
      'zab/sync-request-processor.ts',
      'if (files.length > 0) ctx.effects',
      'if (false) ctx.effects',
    );
    const { state, field } = await compared('failures/leader-crash', folder);
    expect((state?.field ?? field)?.writtenHere[0]).toMatchObject({ file, line });
  },
);

const PURGE = `
name: A purge, and then a restart from an older snapshot
seed: 3
mode: coarse
ensemble: { snapCount: 4, purgeInterval: 1h }
clients: [c1, c2, c3]
script:
  - wait: 1s
  - { open: c1, async: true }
  - { open: c2, async: true }
  - { c1: create /a, async: true }
  - { c2: create /a, async: true }
  - { c3: create /a, async: true }
  - { c1: create /a, async: true }
  - wait: 1s
  - kill: s1
  - start: s1
  - until: all serving
  - power-loss: s1
  - start: s1
`;

test(
  'a purge that deletes a needed log is a step of the explanation, and --against names its line',
  { tags: ['release'] },
  () => {
    const { folder, file, line } = buildWith('zab/purge-task.ts', 'zxid < firstLog', 'zxid <= firstLog');
    const argv = [join(folder, 'src/cli/zablab.mjs'), 'explain', '-', '--against', '.'];
    const { stdout, status } = runNode(argv, { input: PURGE });
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /s1 purges \d+ files?\s+Recovery needs snapshot [\d.]+ and everything after it, but the purge deletes\s+log\./,
    );

    expect(stdout).toContain(`${file}:${line}\n    - ...logs.filter(({ zxid }) => zxid < firstLog),`);
  },
);

test(
  'explain --against finds the cause of an internal error, whichever build has it',
  { tags: ['release'] },
  async () => {
    const { folder, file, line } = buildWith('zab/purge-task.ts', 'purge(ctx);', 'purge();');
    const argv = [join(folder, 'src/cli/zablab.mjs'), 'explain', '-', '--against', '.', '--json'];
    const here = explainJson.parse(JSON.parse(runNode(argv, { input: PURGE }).stdout)).against;
    expect(here).toMatchObject({
      crashedHere: true,
      crashedThere: false,
      here: null,
      changedCode: [{ file, here: [{ line }] }],
    });

    const { out } = await zablab(['explain', '-', '--against', folder], { stdin: PURGE });
    expect(out).toContain(`${file}:${line}`);
    expect(out).toContain('other build  the run ends with an internal error');
  },
);

test('explain --against finds no difference in an identical build', async () => {
  const { code, out } = await zablab(['explain', '-', '--against', '.', '--json'], { stdin: PURGE });
  expect(code).toBe(1);
  expect(explainJson.parse(JSON.parse(out)).against).toMatchObject({ event: null, state: null, comparesState: true });
});
