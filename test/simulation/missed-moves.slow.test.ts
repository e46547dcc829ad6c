// A `move` that doesn't put its client on the named server gets a warning, whose advice works.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { repeats } from '../support/sample.ts';

const MOVE = 'move: { client: alice, to: s1 }';
const ON_S2 = 'until: all serving, move: { client: alice, to: s2 }, until: alice is connected to s2';
const LAG = 'delay: { type: COMMIT, to: s1, by: 50ms }, alice: create /a';

/** Also returns the server to which Alice is connected at the end, according to the trace, or ''. */
function play(lines: string, seed = 1, rest = '') {
  const run = openRun(
    parseScenario(`seed: ${seed}\nclients: [alice]\nscript: [${ON_S2}, ${lines}]\n${rest}`, 't.yaml'),
  );
  let server = '';
  const { warnings, expectations } = runToEnd(run, ({ world }) => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-state') server = note.state === 'CONNECTED' ? world.nodes[note.server!]!.name : '';
    }
  });
  return { server, warnings: warnings.map(({ text }) => text), isMet: expectations.every(({ ok }) => ok) };
}

const advisedLines = (warning: string): string[] =>
  warning.match(/"until: [^"]*"/g)!.map((line) => `{ until: "${line.slice(8)} }`);

test('a move gets a warning exactly if its client misses the named server', () => {
  const servers = new Set<string>();
  for (let seed = 1; seed <= repeats(200, 12); seed++) {
    const { server, warnings } = play(
      `delay: { type: COMMIT, to: s1, by: ${(seed % 4) * 700 + 1}us }, alice: create /a, ${MOVE}`,
      seed,
    );

    // Now and then, the delay catches the session's own COMMIT, which has a warning of its own.
    const aboutMove = warnings.filter((warning) => !warning.startsWith('"delay:'));
    const outcome = server === '' ? 'left alice disconnected' : 'ended on another server';
    expect(aboutMove, `seed ${seed}`).toEqual(
      server === 's1' ? [] : [expect.stringContaining(`${outcome}, because s1 was behind`)],
    );
    servers.add(server === 's1' ? 'named' : 'other');
  }
  expect(servers.size).toBe(2);
});

test('a refused move gets a warning if the run ends before its client tries again', () => {
  const lag = 'delay: { type: COMMIT, to: s1, by: 1401us }, alice: create /a';
  const { server, warnings } = play(`${lag}, ${MOVE}`, 90);
  expect(server).toBe('');
  expect(warnings).toEqual([expect.stringContaining('left alice disconnected, because s1 was behind')]);

  const [before, after] = advisedLines(warnings[0]!);
  expect(play(`${lag}, ${before}, ${MOVE}, ${after}`, 90)).toEqual({ server: 's1', warnings: [], isMet: true });
});

test.for([
  ['lags', LAG],
  ['has just started', 'kill: s1, start: s1'],
])('the advised lines bring the client to a server that %s', ([, setup]) => {
  const [warning] = play(`${setup}, ${MOVE}`).warnings;
  expect(warning!.includes('was behind')).toBe(setup === LAG);

  const [before, after] = advisedLines(warning!);
  expect(play(`${setup}, ${before}, ${MOVE}, ${after}`)).toEqual({ server: 's1', warnings: [], isMet: true });
});

test.for(['kill: s1', 'partition: [[s1]]', LAG])(
  'after "%s", the last advised line accepts the other server',
  (setup) => {
    const intended = advisedLines(play(`${setup}, ${MOVE}, wait: 8s`).warnings[0]!).at(-1);
    expect(play(`${setup}, ${MOVE}, ${intended}`)).toMatchObject({ warnings: [], isMet: true });
  },
);

test.for(['partition: [[s1, alice]]', 'kill: s1', 'pause: s1', 'kill: alice'])(
  '"%s" interrupts a move, unless the script waits',
  (fault) => {
    const { warnings } = play(`${MOVE}, ${fault}`);
    expect(warnings).toEqual([expect.stringContaining(`hadn't finished when "${fault.slice(0, 4)}`)]);
    expect(play(`${MOVE}, ${advisedLines(warnings[0]!)[0]}, ${fault}`)).toMatchObject({ warnings: [], isMet: true });
  },
);

test.for([
  ['awaits the refusal', `${LAG}, ${MOVE}, until: s1 noted connect-refused-newer-zxid`, ''],
  ['expects the refusal', `${LAG}, ${MOVE}`, 'expect: [trace: { note: connect-refused-newer-zxid }]'],
  ['checks where the client went', `${LAG}, ${MOVE}, until: "alice is connected to s2, s3"`, ''],
  ['injects a fault elsewhere', `${MOVE}, kill: s2`, ''],
  ['interrupts the move on purpose', `{ ${MOVE}, async: true }, kill: s1`, ''],
  ['leaves the client no server', `kill: all, ${MOVE}, wait: 3s, check: alice is not connected`, ''],
  ['moves the client again', `${LAG}, ${MOVE}, move: { client: alice, to: s3 }`, ''],
])('a script that %s gets no warning', ([, lines, rest]) => {
  expect(play(lines!, 1, rest)).toMatchObject({ warnings: [], isMet: true });
});

test("a check after the next fault doesn't show where the move ended", () => {
  const { warnings } = play(
    `${LAG}, ${MOVE}, until: alice is connected, kill: s1, until: "alice is connected to s2, s3"`,
  );
  expect(warnings).toEqual([expect.stringContaining('ended on another server')]);
});
