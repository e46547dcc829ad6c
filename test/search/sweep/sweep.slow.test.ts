import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SweepJson } from '../../../src/cli/hunt/sweep-report.ts';
import { scenarioWith } from '../../programs/run-program.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { everyNth, repeats } from '../../support/sample.ts';

const fileOf = (name: string): string => `test/search/sweep/scenarios/${name}.yaml`;

async function sweep(stdin: string, ...flags: string[]) {
  const { code, out } = await zablab(['hunt', '-', '--sweep', '--json', '--budget', '9min', ...flags], { stdin });
  return { code, ...(JSON.parse(out) as SweepJson) };
}

const BROKEN = [
  ['stale-read', 'bob: get /config returns v2', /^s1 stalls for 500 ms/, '4'],
  ['two-step-update', '/port = new on all', /lose a request before line 8/, '1'],
  ['sees-every-change', 'bob received NodeDataChanged /config 2 times', /^bob is disconnected/, '1'],
  ['keeps-lock', '/master exists on all', /stalls for 8 s/, '1'],
  ['rolling-restart', 'app has expired below 1', /stalls for 8 s/, '1'],
] as const;

test.for(everyNth(BROKEN, 2, 1))(
  'a sweep breaks %s, and each finding is that file with the fault added',
  { tags: ['release'] },
  async ([name, expectation, cause, seeds]) => {
    const text = readFileSync(fileOf(name), 'utf8');
    const { code, findings } = await sweep(text, '--runs', seeds, '--out', newFolder());
    expect(code).toBe(1);
    expect(findings.find((each) => each.expectation === expectation && each.kind === 'wrong-result')?.cause).toMatch(
      cause,
    );

    for (const { file, repro, found, kind } of findings) {
      expect(repro.replaceAll(/^(.*# added by the sweep|seed: \d+)\n/gm, '')).toBe(text);
      expect(await zablab(['run', file!])).toMatchObject({ code: 1, out: expect.stringContaining(found) as string });
      expect(/CONNECTIONLOSS|SESSIONEXPIRED/.test(found)).toBe(kind === 'connection-error');
    }
  },
);

test("a script that checks its write isn't blamed for a connection error, or for a server that's only late", async () => {
  const text =
    'name: a\nclients: [a]\nscript: [until: all serving, { a: create /x 1, expect: ok }]\nexpect: [/x = 1 on all]\n';
  expect(await sweep(text, '--runs', '1')).toMatchObject({
    code: 0,
    findings: [{ kind: 'connection-error', line: 3 }],
  });
});

test('a sweep says what it had no time for, and refuses a scenario that already fails', async () => {
  const junit = join(newFolder(), 'junit.xml');
  const { code, out } = await zablab(['hunt', fileOf('keeps-lock'), '--sweep', '--budget', '1ms', '--junit', junit]);
  expect(out).toMatch(/stopped early[^]*Stopped before: .*long stalls[^]*--sweep --budget \d+min\n$/);
  expect(readFileSync(junit, 'utf8')).toMatch(/skipped="1"[^]*<skipped message="Stopped before: .*long stalls/);
  expect(code).toBe(0);
  const failing = await zablab(['hunt', '-', '--sweep'], {
    stdin: 'name: a\nscript: [until: all serving]\nexpect: [no leader]\n',
  });
  expect(failing).toMatchObject({ code: 2, err: expect.stringContaining('without any added fault') as string });
});

test('a fault that breaks several expectations is printed and saved once', async () => {
  const stdin =
    'name: a\nclients: [a]\nscript:\n- until: all serving\n- a: create /n\nexpect:\n- /n exists on s1\n- /n exists on s2\n- /n exists on s3\n';
  const { out } = await zablab(['hunt', '-', '--sweep', '--runs', '1', '--budget', '9min', '--out', newFolder()], {
    stdin,
  });
  expect(out).toMatch(/broke 3 expectations[^]*Wrong result at line 7[^]*also breaks lines 8 and 9\./);
  expect(out.match(/Wrong result|sweep-\d+/g)).toEqual(['Wrong result', 'sweep-01']);
});

test('--from-script says that it tried no fault during the script', async () => {
  const { out, err } = await zablab(['hunt', fileOf('stale-read'), '--from-script', '--runs', '1', '--jobs', '1']);
  expect(out).toMatch(/no fault during your script[^]*stale-read.yaml --sweep/);
  expect(err).toBe('');
});

const WAITS_FOR_CONFIG = `export async function app(zk) {
  while (!(await zk.exists('/config').catch(() => null))) await zk.sleep(500);
  zk.report({ role: 'done' });
}`;

test("a correct application isn't blamed for a setup that the fault has spoiled", async () => {
  const stdin = scenarioWith(WAITS_FOR_CONFIG, {
    clients: [
      { name: 'app', run: 'app', start: 'none' },
      { name: 'admin', faults: [] },
    ],
    script: [{ until: 'all serving', within: '5s' }, { admin: 'create /config' }, { start: 'app' }],
  });

  const named = repeats(1, 0) === 1 ? 'apps/configuration' : '-';
  const { code, out } = await zablab(['hunt', named, '--sweep', '--runs', '1', '--budget', '9min'], { stdin });
  expect(out).toMatch(/broke no (?:expectation|invariant)[^]*whose fault spoiled the setup/);
  expect(code).toBe(0);
});

test('an application is blamed for its own mistake after the setup', { tags: ['release'] }, async () => {
  const program = `export async function app(zk) {
    while (!(await zk.create('/jobs/a').catch(() => zk.sleep(500))));
    zk.report({ role: 'done' });
  }`;

  const text = scenarioWith(program, {
    clients: [{ name: 'app', run: 'app', start: 'none' }, 'admin'],
    script: [{ until: 'all serving' }, { admin: 'create /jobs' }, { start: 'app' }, { until: 'app reports role done' }],
  });

  const { code, findings } = await sweep(text, '--runs', '1');
  expect(findings).toMatchObject([
    { kind: 'timeout', cause: expect.stringMatching(/^app is set to lose a reply/) as string },
  ]);

  expect(code).toBe(1);
});

test("a wait for a program that's already running isn't setup", async () => {
  const program = `export async function app(zk) {
    while (!(await zk.create('/a').catch(() => zk.sleep(500))));
    zk.report({ role: 'done' });
  }`;
  const script = [{ until: 'app reports role done' }, { admin: 'get /a' }];
  const { findings } = await sweep(
    scenarioWith(program, { clients: [{ name: 'app', run: 'app' }, 'admin'], script }),
    '--runs',
    '1',
  );
  expect(findings).toMatchObject([{ kind: 'timeout' }]);
});

test.for([
  ['before the first action is setup', '[{ until: all serving, within: 5s }, kill: s1]', 0],
  ['after an action is tested', '[until: all serving, kill: leader, { until: new leader, within: 5s }]', 1],
  ['in a script without actions is tested', '[{ until: all serving, within: 5s }]', 1],
] as const)('a wait %s', async ([, script, code]) => {
  expect((await sweep(`name: a\nscript: ${script}\n`, '--runs', '1')).code).toBe(code);
});

test.for([[{ until: 'app reports role done' }], [{ kill: 's1' }], []])(
  "a program that starts by itself isn't blamed for a spoiled setup: %j",
  { tags: ['release'] },
  async (rest) => {
    const script = [{ until: 'all serving', within: '5s' }, { admin: 'create /config' }, ...rest];
    const result = await sweep(
      scenarioWith(WAITS_FOR_CONFIG, { clients: [{ name: 'app', run: 'app' }, 'admin'], script }),
      '--runs',
      '1',
    );
    expect(result.findings).toEqual([]);
    expect(result.derailed).toBeGreaterThan(0);
  },
);

test("a sweep keeps a script's timed fault and its end", async () => {
  const lines = [
    'until: all serving',
    'kill: s1, for: 1s',
    'until: s1 is down',
    'until: s1 serving',
    'a: create /x 1, expect: ok',
  ];

  const text = `name: a\nclients: [a]\nscript:\n${lines.map((line) => `- { ${line} }\n`).join('')}`;
  const { code, findings } = await sweep(text, '--runs', '1');
  expect({ code, findings }).toMatchObject({ code: 0, findings: [{ kind: 'connection-error', line: 8 }] });
  expect(findings[0]!.repro).toContain('- { kill: s1, for: 1s }');
});
