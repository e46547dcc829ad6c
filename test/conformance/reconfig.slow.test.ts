// Compares Zablab's answers to unusual reconfigurations with those of three real servers (Debian's 3.8.0): the error
// code and the resulting members. Config versions are ignored, because the real ensemble also had other clients.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { utf8OfBytes } from '../../src/base/bytes.ts';
import { resolveServeConfig } from '../../src/gateway/resolve-config.ts';
import { runArgumentsFromHeader } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, applyInput, openSimulation } from '../../src/simulation/simulation.ts';
import { numberOfError } from '../../src/zookeeper/wire/numbers.ts';
import { ALL, RECONFIG_CASES } from './reconfig/cases.ts';

const SETTINGS = ['tickTime=500', 'initLimit=20', 'syncLimit=10', 'reconfigEnabled=true', 'skipACL=yes'];

function openEnsemble() {
  const { head } = resolveServeConfig({
    source: { text: [...SETTINGS, ...ALL].join('\n'), file: 'reconfig.cfg' },
    readFile: () => null,
    properties: [],
    host: '127.0.0.1',
    firstPort: null,
    version: 'test',
    seed: '1',
    preset: '3.8.0',
    mutations: null,
  });
  const document = { ...(JSON.parse(head.scenario) as object), clients: [{ name: 'alice', servers: ['s2'] }] };
  const { scenario, options } = runArgumentsFromHeader({ ...head, scenario: JSON.stringify(document) });
  return openSimulation(openRun(scenario, options));
}

test('38 unusual reconfigurations have the same results as on a real ensemble', () => {
  const simulation = openEnsemble();
  const { world, clients } = simulation.ensemble;
  let call = 0;
  const until = (is: (note: EventNote) => boolean): EventNote | undefined => {
    let found: EventNote | undefined;
    advanceSimulation(simulation, {
      stops: () => (found = notesOf(world.record).find(is)) !== undefined,
      until: world.now + 60_000_000,
    });
    return found;
  };

  const ask = (
    joiningServers: string | null,
    leavingServers: string | null,
    newMembers: string | null,
    curConfigId = -1,
  ): string => {
    call += 1;
    const operation = { op: 'reconfig', joiningServers, leavingServers, newMembers, curConfigId } as const;
    applyInput(simulation, { type: 'invoke', node: clients[0]!.node, call, operation });
    const note = until(({ type }) => type === 'client-returned');
    if (note?.type !== 'client-returned') return 'nothing';
    if (note.error !== 'OK' || note.result?.op !== 'reconfig') return `\t${numberOfError(note.error)}`;
    return `\t0\t${utf8OfBytes(note.result.data!)
      .replace(/\nversion=.*/, '')
      .replaceAll('\n', ',')}`;
  };

  until((note) => note.type === 'client-state' && note.state === 'CONNECTED');
  const answers = Object.entries(RECONFIG_CASES).map(([name, requested]) => {
    const answer = ask(...requested);
    if (answer.startsWith('\t0')) ask(null, null, ALL.join(','));
    return `${name}${answer}`;
  });

  expect(answers.length).toBe(38);
  expect(answers).toEqual(readFileSync('test/conformance/reconfig/real.txt', 'utf8').trimEnd().split('\n'));
});
