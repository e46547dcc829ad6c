// Compares Zablab's reading of configuration files with that of the real parser. The real results are recorded, so the
// test also runs without Java. ZABLAB_RECORD=1 records them again.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readZooCfg } from '../../src/gateway/zoo-cfg.ts';
import { findStartupError } from '../../src/zoocfg/zoo-cfg-errors.ts';
import { NO_CLIENT_PORT_WARNING } from '../../src/zoocfg/zoo-cfg-warnings.ts';
import { newFolder } from '../support/folder.ts';
import { suite } from '../support/suites.ts';
import { findReference, type Reference } from './reference.ts';
import { SETTINGS_CASES, type SettingsCase } from './settings/cases.ts';

const RECORDED = 'test/conformance/settings/real.txt';
/** The release whose parser gave the recorded results. */
const RELEASE = '3.8.0';

const recorded = new Map(
  readFileSync(RECORDED, 'utf8')
    .split('\n')
    .map((line) => [line.slice(0, line.indexOf('\t')), line.slice(line.indexOf('\t') + 1)] as const),
);

test('100 configuration files get the same verdicts and values as from the real parser', () => {
  const checked = SETTINGS_CASES.map((one) => `${one.name}\t${check(one)}`);
  expect(checked.length).toBe(100);
  expect(checked).toEqual(SETTINGS_CASES.map(({ name }) => `${name}\t${recorded.get(name)}`));
});

function check({ text, members }: SettingsCase): string {
  const readFile = (name: string): string | null => (name === 'members' ? (members ?? null) : null);
  const refusal = findStartupError(text, readFile, RELEASE);
  if (refusal !== null) return `refused: ${refusal.reason}`;

  const { zoo, server, ports, differences } = readZooCfg(text, 'zoo.cfg', [], readFile, RELEASE);
  const tick = zoo.tickTimeMs ?? 0;
  const [min, max] = [server.minSessionTimeoutMs ?? tick * 2, server.maxSessionTimeoutMs ?? tick * 20];
  const port = differences.some((line) => line.includes(NO_CLIENT_PORT_WARNING)) ? 0 : ports[0];
  return `starts tick=${tick} init=${zoo.initLimit ?? 0} sync=${zoo.syncLimit ?? 0} min=${min} max=${max} port=${port} ${server.serverLines?.replaceAll('\n', ',')}`;
}

suite('reference parser', findReference(), (reference) => {
  test('the real parser still gives the recorded results', () => {
    const answers = askAll(reference);
    if (process.env['ZABLAB_RECORD'] === '1') writeFileSync(RECORDED, answers.join('\n'));
    else expect(answers).toEqual([...recorded].map((line) => line.join('\t')));
  });
});

function askAll({ java, jar }: Reference): string[] {
  const top = newFolder();
  for (const [i, { text, members }] of SETTINGS_CASES.entries()) {
    mkdirSync(join(top, String(i)));
    writeFileSync(
      join(top, String(i), 'zoo.cfg'),
      text.replace('=members', `=${i}/members`).replace('=gone', `=${i}/gone`),
      'latin1',
    );
    if (members !== undefined) writeFileSync(join(top, String(i), 'members'), members, 'latin1');
  }

  const args = [
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    jar,
    join(import.meta.dirname, 'settings/ReadZooCfg.java'),
  ];

  const { stdout, stderr, status } = spawnSync(java, [...args, ...SETTINGS_CASES.map((_, i) => String(i))], {
    cwd: top,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);

  const answers = stdout.trimEnd().split('\n');
  return SETTINGS_CASES.map(({ name }, i) => `${name}\t${answers[i]?.replaceAll(`${i}/`, '')}`);
}
