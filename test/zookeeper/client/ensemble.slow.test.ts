// The client library against simulated servers with faults. Its notes are checked against the committed history.

import { expect, test } from 'vitest';
import { performAction } from '../../../src/actions/action.ts';
import { hashString } from '../../../src/base/hash.ts';
import { makeEnsemble } from '../../../src/ensemble/ensemble.ts';
import {
  BUG_FREE_DECISIONS,
  makeClientOptions,
  makeServerOptions,
  makeEnsembleSpec,
  ZOO_DEFAULTS,
} from '../../../src/ensemble/spec.ts';
import { runUntil } from '../../../src/kernel/run.ts';
import type { Mode } from '../../../src/kernel/world.ts';
import type { ClientDecisions } from '../../../src/zookeeper/client/decisions.ts';
import type { ServerDecisions } from '../../../src/zookeeper/server/decisions.ts';
import { CLIENT_PORT } from '../../../src/zookeeper/server/protocol.ts';
import { checkHistory, recordHistory, type History } from '../../support/client-history.ts';
import { parseOperation } from '../../support/parse-operation.ts';
import { IS_SOAK, repeats, sampleOf } from '../../support/sample.ts';
import { startAll } from '../../support/start-all.ts';

const CLIENTS = 4;
const LINES = [
  'create /a x',
  'create /a/c x',
  'create -e /a/e x',
  'create -e -s /s- y',
  'set /a z',
  'delete /a/c',
  'delete /a',
  'delete /b',
  'create /b 1',
  'multi { create /m 1; delete /m }',
  'multi { set /a q; delete /none }',
  'get -w /a',
  'get -w /b',
  'ls -w /a',
  'ls -w /',
  'stat -w /a',
  'stat -w /b',
  'stat -w /m',
  'get /a',
  'sync /',
];

interface Fixture {
  readonly seed: number;
  readonly mode: Mode;
  readonly client?: Partial<ClientDecisions>;
  readonly server?: Partial<ServerDecisions>;
  /** Whether servers are killed. */
  readonly kills?: boolean;
}

interface Checked {
  readonly history: History;
  readonly bad: readonly string[];
}

/**
 * Clients read, write and watch while connections break, clients move and pause, and servers may die. The run ends
 * without faults.
 */
function play({ seed, mode, client = {}, server: serverDecisions = {}, kills = false }: Fixture): Checked {
  const decisions = {
    ...BUG_FREE_DECISIONS,
    server: { ...BUG_FREE_DECISIONS.server, ...serverDecisions },
    client: { ...BUG_FREE_DECISIONS.client, ...client },
  };

  const clients = Array.from({ length: CLIENTS }, (_, i) =>
    makeClientOptions(`c${i}`, { connectDelayMs: 100, sessionTimeoutMs: 6000 }),
  );
  const zoo = { ...ZOO_DEFAULTS, commitLogCount: 100_000 };
  const ensemble = makeEnsemble(
    makeEnsembleSpec({ seed: `${seed}`, mode, clients, decisions, zoo, servers: makeServerOptions(3), guard: true }),
  );
  const { world } = ensemble;
  const history = recordHistory(ensemble);
  let draws = 0;
  const below = (n: number): number => hashString(`${seed} ${draws++}`) % n;
  startAll(ensemble);
  runUntil(world, 2_000_000);
  let call = 0;
  const invoke = (node: number, line: string): void => {
    performAction(ensemble, { type: 'invoke', node, call: call++, operation: parseOperation(line) });
  };
  for (let round = 0; round < 300; round++) {
    runUntil(world, world.now + below(40_000));
    const node = 3 + below(CLIENTS);
    const server = below(3);
    const choice = below(100);
    if (choice < 75) for (let i = below(4); i >= 0; i--) invoke(node, LINES[below(LINES.length)] ?? 'sync /');
    else if (choice < 80) performAction(ensemble, { type: 'break', a: node, b: server, port: CLIENT_PORT, how: null });
    else if (choice < 86) performAction(ensemble, { type: 'move-client', node, server });
    else if (choice < 88) performAction(ensemble, { type: 'disconnect-client', node });
    else if (choice < 90) {
      performAction(ensemble, {
        type: 'partition',
        groups: [[server], [0, 1, 2, 3, 4, 5, 6].filter((each) => each !== server)],
      });
    } else if (choice < 93) performAction(ensemble, { type: 'heal' });
    else if (choice < 95) performAction(ensemble, { type: 'pause', node });
    else if (choice < 97) for (const each of [3, 4, 5, 6]) performAction(ensemble, { type: 'resume', node: each });
    else if (choice < 98) performAction(ensemble, { type: 'open-client', node });
    else if (kills) performAction(ensemble, { type: below(2) === 0 ? 'kill' : 'start', node: server });

    if (choice === 99) runUntil(world, world.now + below(9_000_000));
    if (round % 50 === 49) {
      performAction(ensemble, { type: 'calm' });
      runUntil(world, world.now + 3_000_000);
      for (const each of [3, 4, 5, 6]) performAction(ensemble, { type: 'open-client', node: each });
    }
  }

  performAction(ensemble, { type: 'calm' });
  runUntil(world, world.now + 40_000_000);
  for (let node = 3; node < 3 + CLIENTS; node++) invoke(node, 'sync /');
  runUntil(world, world.now + 5_000_000);
  return { history, bad: checkHistory(ensemble, history) };
}

function count(history: History, type: string): number {
  return history.entries.filter(({ note }) => note.type === type).length;
}

const seeds = [1, 2, 3, 4, 5, 6];

test.for(['fine', 'coarse'] as const)(
  'nothing goes back, replies and writes keep their order, events come before the news and none is lost: %s [CLI-08, CLI-10, WATCH-28, WATCH-29, WATCH-33, WATCH-36, WATCH-39]',
  { tags: ['release'] },
  (mode) => {
    const runs = sampleOf(seeds, 2).map((seed) => play({ seed, mode, kills: seed % 2 === 0 }));
    expect(runs.flatMap(({ bad }) => bad)).toEqual([]);
    const total = (type: string): number => runs.reduce((sum, { history }) => sum + count(history, type), 0);
    expect(total('client-returned')).toBe(total('client-invoked'));

    // The runs must contain enough of each event for the check to be meaningful.
    expect(total('client-event')).toBeGreaterThan(repeats(200, 60));
    expect(total('client-resets-watches')).toBeGreaterThan(repeats(50, 15));
    const errors = new Set(
      runs.flatMap(({ history }) =>
        history.entries.map(({ note }) => (note.type === 'client-returned' ? note.error : '')),
      ),
    );

    for (const error of ['OK', 'CONNECTIONLOSS', 'NONODE', 'NODEEXISTS', 'NOTEMPTY']) expect(errors).toContain(error);
    if (IS_SOAK) {
      expect(total('client-expired')).toBeGreaterThan(0);
      expect(errors).toContain('SESSIONEXPIRED');
    }
  },
);

/** The check must detect what each of these broken decisions causes. */
test.for<{ readonly decisions: Pick<Fixture, 'client' | 'server'>; readonly finds: string }>([
  { decisions: { client: { rearmsWatches: false } }, finds: 'I-WORD or I-WLOST' },
  { decisions: { server: { queuesEventsWithReplies: false } }, finds: 'I-WORD or I-WLOST' },
  { decisions: { server: { replyZxid: 'request' } }, finds: 'I-MONO' },
  { decisions: { server: { checksSessionOwner: false } }, finds: 'I-FIFO' },
])('the same checks catch a deliberately introduced bug: %j', ({ decisions, finds }) => {
  expect(
    seeds.some((seed) => play({ seed, mode: 'fine', ...decisions }).bad.some((each) => each.startsWith(finds))),
  ).toBe(true);
});
