// Changes of membership: the requests of a reconfiguration, the reasons for a refusal, and the next leader.

import { describe, expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { peek } from '../../src/base/parts.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';

const FOURTH = 'server.4=s4:2888:3888;2181';

interface Options {
  readonly settings?: string;
  readonly seed?: string;
  readonly expect?: readonly string[];
}

function run(
  script: readonly string[],
  { settings = 'reconfigEnabled: true, skipACL: true', seed = '1', expect: ends = [] }: Options = {},
): RunResult {
  const listed = (lines: readonly string[]): string => lines.map((line) => `  - ${line}\n`).join('');
  const lines = listed(['until: all serving', 'until: alice is connected', ...script]);
  const text = `name: members\nensemble: { servers: 3, ${settings} }\nclients: [alice]\nscript:\n${lines}`;
  const document = ends.length === 0 ? text : `${text}expect:\n${listed(ends)}`;
  return runToEnd(openRun(parseScenario(document, 'members.yaml'), { seed, guard: true }));
}

/** Returns failed expectations and violated properties. */
function faultsOf({ expectations, properties }: RunResult): string[] {
  const missed = expectations.filter(({ ok }) => !ok).map(({ text, found }) => `${text}: ${found}`);
  return [...missed, ...properties.filter(({ status }) => status === 'violated').map(({ id }) => id)];
}

const gives = (line: string, expected: string): string => `${line}\n    expect: ${expected}`;

describe('reconfig is rejected', () => {
  test.for([
    ['RCFG-06', `reconfig -v 7 -add ${FOURTH}`, 'BADVERSION'],
    ['RCFG-06', 'reconfig -remove one', 'MARSHALLINGERROR'],
    ['RCFG-06', 'reconfig -add server.x=s4:1:2;3', 'MARSHALLINGERROR'],
    ['RCFG-06', 'reconfig -add server.4=s4:70000:2;3', 'MARSHALLINGERROR'],
    ['RCFG-07', 'reconfig -members server.1=s1:2888:3888;1,server.2=s2:2888:3888;1,weight.1=1', 'BADARGUMENTS'],
    ['RCFG-07', 'reconfig -members server.1=s1:2888:3888;1,server.2=s2:2888:3888;1,group.1=1:2:9', 'MARSHALLINGERROR'],
    ['RCFG-09', 'reconfig -add server.4=s4:2888:3888', 'BADARGUMENTS'],
    ['RCFG-09', 'reconfig -add server.4=s4:2888:2888;2181', 'BADARGUMENTS'],
    ['RCFG-09', 'reconfig -add server.4=s1:2888:3889;2181', 'BADARGUMENTS'],
    ['RCFG-11', 'reconfig -remove 1,2', 'BADARGUMENTS'],
    ['RCFG-12', 'reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181', 'NEWCONFIGNOQUORUM'],
  ])('[%s] %s: %s', ([, command = '', error = '']) => {
    expect(faultsOf(run([gives(`alice: ${command}`, error), gives('alice: create /after 1', '/after')]))).toEqual([]);
  });

  test('without write permission on the config znode [RCFG-30] or without reconfigEnabled [RCFG-04]', () => {
    expect(
      faultsOf(run([gives(`alice: reconfig -remove 1`, 'NOAUTH')], { settings: 'reconfigEnabled: true' })),
    ).toEqual([]);
    expect(
      faultsOf(run([gives(`alice: reconfig -remove 1`, 'RECONFIGDISABLED')], { settings: 'skipACL: true' })),
    ).toEqual([]);
  });

  test('while another reconfig is in progress [RCFG-16]', () => {
    const found = run([
      'delay: { type: ACK, to: s3, times: 2, by: 100ms }',
      'alice: reconfig -remove 1\n    async: true',
      'until: s1 noted config-seen',
      gives('alice: reconfig -remove 2', 'RECONFIGINPROGRESS'),
      gives('alice: reconfig -remove 2', 'BADARGUMENTS'),
    ]);
    expect(faultsOf(found)).toEqual([]);
  });
});

test('a new server follows without a vote [RCFG-13]; removing an unknown ID changes only the version [RCFG-36] and triggers a watch [RCFG-29] [WATCH-05]', () => {
  const script = ['add: s4', 'until: s4 serving', 'alice: config -w', gives('alice: reconfig -remove 9', 'ok')];
  const old = (server: string): string =>
    `trace: { note: config-activated, at: ${server}, members: "s1, s2, s3" }\n    times: 2`;
  expect(
    faultsOf(
      run(script, {
        expect: [old('s1'), old('s4'), 's4 is FOLLOWING', 'trace: { note: client-event, path: /zookeeper/config }'],
      }),
    ),
  ).toEqual([]);
});

test('a new server follows without a vote until a member list names it, even if its own zoo.cfg makes it an observer [RCFG-23]', () => {
  const script = ['add: { server: s4, observer: true }', 'until: s4 serving', 'wait: 1s'];
  expect(faultsOf(run(script, { expect: ['s4 is FOLLOWING'] }))).toEqual([]);
  expect(faultsOf(run(script, { settings: 'reconfigEnabled: false', expect: ['s4 is OBSERVING'] }))).toEqual([]);
});

test('roles refer to the servers that currently exist, and `voters` to the current voters', () => {
  const script = [
    'add: s4',
    'until: s4 serving',
    gives(`alice: reconfig -add ${FOURTH} -remove 1`, 'ok'),
    'remove: s1',
    'until: all serving\n    within: 10s',
    'pause: voters\n    as: those',
  ];
  expect(faultsOf(run(script, { expect: ['those is paused', '3 of all are paused', 'same tree on all'] }))).toEqual([]);
});

describe.for(['1', '2', '3'])('seed %s', (seed) => {
  test('a removed leader designates its successor without an election [RCFG-18] [RCFG-19] [RCFG-22]', () => {
    const script = [
      gives('alice: create /a 1', '/a'),
      'alice: reconfig -remove 3\n    async: true',
      'until: s3 is FOLLOWING\n    within: 20s',
      'until: all serving\n    within: 20s',
      gives('alice: set /a 2', 'ok'),
      'kill: s3',
      gives('alice: set /a 3\n    within: 60s', 'ok'),
    ];
    const elections = 'trace: { note: elected }\n    times: 3';
    expect(faultsOf(run(script, { seed, expect: [elections, '/a = 3 on s1, s2'] }))).toEqual([]);
  });

  test('a leader steps down when its quorum address changes, but not when only its client port does [RCFG-18]', () => {
    const settled = ['until: s3 is LEADING', 'alice: create /a 1'];
    expect(
      faultsOf(
        run([...settled, 'alice: reconfig -add server.3=s3:2999:3888;2181', 'until: s3 is FOLLOWING\n    within: 10s']),
      ),
    ).toEqual([]);
    expect(
      faultsOf(
        run([...settled, 'alice: reconfig -add server.3=s3:2888:3888;2199', 'wait: 5s', 'check: s3 is LEADING']),
      ),
    ).toEqual([]);
  });

  test('the next leader completes a reconfig that the previous leader started [RCFG-25]', () => {
    const script = [
      'add: s4',
      'until: s4 serving',
      'drop: { type: ACK, to: s3, times: 9, optional: true }',
      `alice: reconfig -add ${FOURTH} -remove 3\n    async: true`,
      'until: s1, s2, s4 noted config-seen',
      'kill: s3',
      'until: leader elected\n    within: 60s',
      'until: s1, s2, s4 serving\n    within: 60s',
    ];
    const active = (name: string): string => `trace: { note: config-activated, at: ${name}, voters: "s1, s2, s4" }`;
    expect(faultsOf(run(script, { seed, expect: ['s1', 's2', 's4'].map(active) }))).toEqual([]);
  });

  test('a non-voting server reconnects to the others regardless of its ID [CNX-02] [RCFG-23]', () => {
    const script = [
      gives('alice: reconfig -remove 1', 'ok'),
      'kill: s1',
      'start: s1',
      'until: s1 serving\n    within: 20s',
    ];
    expect(faultsOf(run(script, { seed }))).toEqual([]);
  });

  test('a running observer is promoted to a voter and demoted again [RCFG-10] [RCFG-31]', () => {
    const script = [
      'add: { server: s4, observer: true }',
      'until: s4 serving',
      gives('alice: reconfig -add server.4=s4:2888:3888:observer;2181', 'ok'),
      'until: s4 is OBSERVING',
      'until: s4 serving',
      gives(`alice: reconfig -add ${FOURTH}`, 'ok'),
      'until: s4 is FOLLOWING',
      'until: s4 serving',
      gives('alice: reconfig -add server.4=s4:2888:3888:observer;2181', 'ok'),
      'until: s4 is OBSERVING',
      'until: s4 serving',
    ];
    expect(faultsOf(run(script, { seed, expect: ['trace: { note: elected }\n    times: 4'] }))).toEqual([]);
  });

  test('a server that lost its data recovers it all from the others', () => {
    const script = [
      gives('alice: create /a 1', '/a'),
      'wipe: s1',
      'kill: s1',
      'wipe: s1',
      'start: s1',
      'until: s1 serving\n    within: 60s',
    ];
    const found = run(script, { seed, settings: 'reconfigEnabled: false', expect: ['same tree on all'] });
    expect(faultsOf(found)).toEqual([expect.stringContaining('wipe: s1: ')]);
  });

  test('restarted servers use the configuration they had before [ID-27]', () => {
    const script = [
      gives('alice: reconfig -remove 1', 'ok'),
      'kill: all',
      'start: s1, s2, s3',
      'until: s2, s3 serving\n    within: 60s',
      'kill: s1',
      'wait: 1s',
      'until: alice is connected\n    within: 60s',
      gives('alice: create /a 1\n    within: 60s', '/a'),
    ];
    expect(faultsOf(run(script, { seed, expect: ['trace: { note: committed, acks: "s2, s3" }'] }))).toEqual([]);
  });
});

test('a new configuration closes the election connections; the next election opens those that it needs [RCFG-21]', () => {
  const text = `name: x
ensemble: { servers: 3, reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: "s2" }]
script:
  - until: all serving
  - until: alice is connected
  - alice: reconfig -remove 1
    expect: ok
  - wait: 1s
  - say: removed
  - kill: s3
  - start: s3
  - until: s2, s3 serving
    within: 60s
`;

  const opened = openRun(parseScenario(text, 'x.yaml'));
  const { ensemble } = opened;
  const joined = (): string[] =>
    ensemble.servers.map(
      ({ name, refs }) =>
        `${name}: ${peek(ensemble.world.parts, refs.cnx)
          .workers.map(({ sid }) => sid)
          .join()}`,
    );

  const simulation = openSimulation(opened);
  advanceSimulation(simulation, { stops: ({ world }) => notesOf(world.record).some(({ type }) => type === 'said') });
  expect(joined()).toEqual(['s1: ', 's2: ', 's3: ']);
  advanceSimulation(simulation);
  expect(joined().slice(1)).toEqual(
    expect.arrayContaining([expect.stringContaining('3'), expect.stringContaining('2')]),
  );
});
