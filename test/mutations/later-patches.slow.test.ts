// A later patch release of a known line works wherever a release is named, as that line's last known one, and Zablab
// says so.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startEnsemble } from '../../src/gateway/library.ts';
import { simulate } from '../../src/library/simulate.ts';
import { isPreset, presetMutations, RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { describeAssumedReleases, modeledRelease } from '../../src/mutations/releases.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const NOTE = "Zablab doesn't know what changed in 3.9.9, so it assumes the bugs of 3.9.7";
const LAST_OF_LINES = ['3.4.14', '3.5.10', '3.6.4', '3.7.2', '3.8.8', '3.9.7', '3.10.0'];
const SCRIPT = 'clients: [ann]\nscript:\n  - until: all serving\n  - ann: create /a\n';
const ZOO_CFG = 'tickTime=2000\ndataDir=/data\nclientPort=2181\n';
const LOG = `2026-11-02 08:00:00,100 [myid:1] - INFO  [main:Environment@98] - Server environment:zookeeper.version=3.9.9-0, built on 2026-10-06 00:00 UTC
2026-11-02 08:00:01,200 [myid:1] - ERROR [main:QuorumPeer@1200] - Unable to load database on disk
java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481
`;

function fileWith(name: string, text: string): string {
  const file = join(newFolder(), name);
  writeFileSync(file, text);
  return file;
}

test('only a later patch of a known line counts as another release', () => {
  for (const last of LAST_OF_LINES) {
    for (const ahead of [1, 2, 40]) {
      const later = last.replace(/\d+$/, (patch) => String(Number(patch) + ahead));
      expect([modeledRelease(later), presetMutations(later)]).toEqual([last, presetMutations(last)]);
    }
  }
  expect(describeAssumedReleases(RELEASE_PRESETS)).toEqual([]);
  expect(
    ['3.12.0', '3.10', '3.10.00', '3.010.0', '4.9.7', '3.9.07', '3.9', '3.9.9.1', '3.3.7', '3.4.8', 'v3.9.9'].filter(
      isPreset,
    ),
  ).toEqual([]);
});

test('3.11 stands for master, and comes after 3.10', async () => {
  expect([modeledRelease('3.11.0'), presetMutations('3.11.12')]).toEqual(['master', presetMutations('master')]);
  const { out } = await zablab(['releases', '3.10.0', '3.11.0']);
  expect(out).toMatch(/changed in 3\.11\.0, so it assumes the bugs of master[^]*from 3\.10\.0 to master/);
});

test.for(LAST_OF_LINES)('a run on a later patch of %s has the same trace', async (last) => {
  const hashOn = async (preset: string): Promise<string> =>
    JSON.parse((await zablab(['run', 'failures/leader-crash', '--preset', preset, '--json'])).out).traceHash;
  expect(await hashOn(last.replace(/\d+$/, '20'))).toMatch(await hashOn(last));
});

const plain = (): string => fileWith('a.yaml', SCRIPT);
const COMMANDS: Readonly<Record<string, () => string[]>> = {
  'a flag': () => ['run', plain(), '--preset', '3.9.9'],
  'a link': () => ['run', '#s=failures/leader-crash&preset=3.9.9'],
  'a scenario': () => ['run', fileWith('a.yaml', `preset: 3.9.9\n${SCRIPT}`)],
  'a server': () => [
    'run',
    fileWith('a.yaml', `ensemble: { servers: [{ name: s1, preset: 3.9.9 }, { name: s2 }, { name: s3 }] }\n${SCRIPT}`),
  ],
  'an upgrade': () => ['run', fileWith('a.yaml', `preset: 3.9.7\n${SCRIPT}  - upgrade: { server: s1, to: 3.9.9 }\n`)],
  explain: () => ['explain', plain(), '--preset', '3.9.9'],
  explore: () => ['explore', plain(), '--preset', '3.9.9', '--states', '20'],
  hunt: () => ['hunt', '--preset', '3.9.9', '--runs', '1', '--jobs', '1'],
  'a sweep': () => ['hunt', plain(), '--sweep', '--preset', '3.9.9', '--budget', '1ms'],
  releases: () => ['releases', '3.8.4', '3.9.9'],
  'a search': () => ['list', '--search', '3.9.9'],
  logs: () => ['logs', fileWith('s1.log', LOG)],
  'a zoo.cfg': () => ['serve', '--check', fileWith('zoo.cfg', ZOO_CFG), '--preset', '3.9.9'],
  'a Compose file': () => [
    'serve',
    '--check',
    fileWith('compose.yml', 'services:\n  zoo1:\n    image: zookeeper:3.9.9\n'),
  ],
};

test.for(Object.keys(COMMANDS))('%s takes 3.9.9, and says once what it assumes', async (name) => {
  const { code, out, err } = await zablab(COMMANDS[name]!());
  expect([0, 1], err).toContain(code);
  expect(`${out} ${err}`.replaceAll(/\s+/g, ' ').split(NOTE), out + err).toHaveLength(2);
});

test('releases and logs claim nothing about the later patch itself', async () => {
  const [later, known] = await Promise.all(
    ['3.9.9', '3.9.7'].map((release) => zablab(['releases', release, '--json'])),
  );
  expect(JSON.parse(later!.out)).toEqual({
    ...JSON.parse(known!.out),
    assumed: [{ release: '3.9.9', modeledAs: '3.9.7' }],
  });

  const log = fileWith('s1.log', LOG);
  expect((await zablab(['logs', log])).out.replaceAll(/\s+/g, ' ')).toMatch(
    /3\.9\.7 has ZOOKEEPER-1653, .* 3\.9\.9 may have it too/,
  );

  expect(JSON.parse((await zablab(['logs', log, '--json'])).out).servers).toMatchObject([
    { release: '3.9.9', modeledAs: '3.9.7' },
  ]);
});

test('the library and a served ensemble take it too', async () => {
  const simulation = simulate({ preset: '3.8.9' });
  simulation.upgrade('s1', '3.9.9');
  expect(simulation.warnings().map(({ text }) => text)).toEqual([
    expect.stringContaining('3.8.9, so it assumes the bugs of 3.8.8'),
    NOTE,
  ]);

  const logged: string[] = [];
  const served = await startEnsemble({ preset: '3.9.9', log: (line) => logged.push(line) });
  try {
    expect(logged).toContain(NOTE);
    expect(served.fault('upgrade: { server: s1, to: 3.9.8 }').did).toEqual([
      expect.stringContaining('3.9.8 (modeled as 3.9.7)'),
    ]);
  } finally {
    await served.stop();
  }
});

test('3.10 without a patch number gets a suggestion that works', async () => {
  expect((await zablab(['releases', '3.10'])).err).toContain('did you mean 3.10.0?');
});
