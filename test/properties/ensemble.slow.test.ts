// Tests the properties on simulated runs. A correct ensemble satisfies and exercises all of them. A broken decision
// violates the property that the catalog names.

import { expect, test } from 'vitest';
import { performAction, type Action } from '../../src/actions/action.ts';
import { forkEnsemble, makeEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import {
  BUG_FREE_DECISIONS,
  makeClientOptions,
  makeEnsembleSpec,
  ZOO_DEFAULTS,
  type Decisions,
} from '../../src/ensemble/spec.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { DEFAULT_PROPERTIES } from '../../src/properties/catalog.ts';
import {
  copyChecker,
  makeChecker,
  observeEvent,
  finalPropertyReports,
  type Checker,
} from '../../src/properties/checker.ts';
import { parseOperation } from '../support/parse-operation.ts';
import { startAll } from '../support/start-all.ts';

interface Broken {
  readonly zab?: Partial<Decisions['zab']>;
  readonly server?: Partial<Decisions['server']>;
  readonly client?: Partial<Decisions['client']>;
}

interface Checked {
  readonly ensemble: Ensemble;
  readonly checker: Checker;
  calls: number;
}

const [S1, S2, S3, C1, C2] = [0, 1, 2, 3, 4];

/** Starts three servers led by s3, and two clients on s1. */
function start({ zab, server, client }: Broken = {}): Checked {
  const decisions = {
    zab: { ...BUG_FREE_DECISIONS.zab, ...zab },
    server: { ...BUG_FREE_DECISIONS.server, ...server },
    client: { ...BUG_FREE_DECISIONS.client, ...client },
    kernel: BUG_FREE_DECISIONS.kernel,
  };

  const clients = ['c1', 'c2'].map((name) =>
    makeClientOptions(name, { shufflesServers: false, connectDelayMs: 0, sessionTimeoutMs: 1500 }),
  );
  const ensemble = makeEnsemble(
    makeEnsembleSpec({ decisions, clients, zoo: { ...ZOO_DEFAULTS, tickTimeMs: 200, initLimit: 5, syncLimit: 3 } }),
  );
  const checked: Checked = { ensemble, checker: makeChecker(ensemble), calls: 0 };
  ensemble.world.observe = () => observeEvent(checked.checker, ensemble);
  startAll(ensemble);
  wait(checked, 3000);
  return checked;
}

function wait({ ensemble: { world } }: Checked, ms: number): void {
  const until = world.now + ms * 1000;
  runUntil(world, until);
  world.now = Math.max(world.now, until);
}

function act(checked: Checked, ...actions: readonly Action[]): void {
  for (const action of actions) performAction(checked.ensemble, action);
}

function call(checked: Checked, client: number, text: string, ms = 0): void {
  act(checked, { type: 'invoke', node: client, call: ++checked.calls, operation: parseOperation(text) });
  wait(checked, ms);
}

function verdicts({ checker, ensemble }: Checked): string[] {
  const reports = finalPropertyReports(checker, ensemble).filter(({ status }) => status !== 'held');
  return reports.map(({ id, status, violation }) => `${id} ${violation?.kind ?? status}`);
}

/**
 * Exercises every property: writes, a watch, an ephemeral node, a closed session, the loss of the leader, and a
 * recovery.
 */
function playAll(checked: Checked): void {
  call(checked, C1, 'create /a v', 50);
  call(checked, C2, 'get -w /a');
  call(checked, C1, 'create -e /e v', 50);
  call(checked, C1, 'set /a w', 50);
  call(checked, C2, 'get /a');
  call(checked, C2, 'ls /', 50);
  call(checked, C2, 'lock /a', 50);
  call(checked, C1, 'close', 100);
  act(checked, { type: 'kill', node: S3 });
  wait(checked, 3000);
  act(checked, { type: 'calm' });
  wait(checked, 3000);
  call(checked, C2, 'get /a', 100);
}

test('a correct ensemble violates no invariant, and one short run exercises all but I-CFG', () => {
  const checked = start();
  playAll(checked);
  expect(verdicts(checked)).toEqual(['I-CFG not-exercised']);
  expect(checked.checker.properties.map(({ id }) => id)).toEqual(DEFAULT_PROPERTIES);
});

test('a forked checker follows its own fork to the same verdict', () => {
  const checked = start();
  call(checked, C1, 'create /a v', 50);
  const fork: Checked = {
    ensemble: forkEnsemble(checked.ensemble),
    checker: copyChecker(checked.checker),
    calls: checked.calls,
  };

  fork.ensemble.world.observe = () => observeEvent(fork.checker, fork.ensemble);
  playAll(fork);
  playAll(checked);
  expect(finalPropertyReports(fork.checker, fork.ensemble)).toEqual(
    finalPropertyReports(checked.checker, checked.ensemble),
  );
});

test('ephemerals that outlive their session violate I-EPH', () => {
  const checked = start({ server: { ephemeralsDeletedOnClose: false } });
  playAll(checked);
  expect(verdicts(checked)).toContain('I-EPH survives');
});

/** Lets c1 write through the leader, s3. */
function toLeader(checked: Checked): void {
  act(checked, { type: 'move-client', node: C1, server: S3 });
  wait(checked, 100);
  call(checked, C1, 'create /a v', 50);
}

test('a leader that commits without a quorum loses committed writes and violates I-LOSS', () => {
  const checked = start({ zab: { commits: (_, acks) => acks.length >= 1 } });
  toLeader(checked);
  act(checked, { type: 'partition', groups: [[S3, C1, C2]] });
  call(checked, C1, 'create /b v', 400);
  act(checked, { type: 'kill', node: S3 }, { type: 'heal' });
  wait(checked, 4000);
  expect(verdicts(checked)).toContain('I-LOSS lost');
});

test('acking before the fsync loses a committed write on power loss and violates I-LOSS', () => {
  const checked = start({ zab: { flushPlan: ['pass-on', 'fsync'] } });
  toLeader(checked);
  act(checked, { type: 'partition', groups: [[S1]] });
  for (const node of [S2, S3]) act(checked, { type: 'disk', node, faults: { slow: 1000 } });
  call(checked, C1, 'create /b v', 100);
  for (const node of [S2, S3]) act(checked, { type: 'power-loss', node, keep: 'none', torn: false });
  act(checked, { type: 'heal' });
  for (const node of [S2, S3]) act(checked, { type: 'disk', node, faults: { slow: 1 } }, { type: 'start', node });
  wait(checked, 6000);
  expect(verdicts(checked)).toContain('I-LOSS lost');
});

test('a leader that replies before the commit exposes uncommitted data and violates I-UNC', () => {
  const checked = start({ server: { leaderAppliesAt: 'proposal' } });
  toLeader(checked);
  for (let i = 0; i < 10; i++) call(checked, C1, `create /b${i} v`, 7);
  expect(verdicts(checked)).toContain('I-UNC replied');
});

test('watch events queued separately from replies arrive late and violate I-WORD', () => {
  const checked = start({ server: { queuesEventsWithReplies: false } });
  call(checked, C1, 'create /a v', 50);
  for (let i = 0; i < 300; i++) {
    call(checked, C2, 'get -w /a');
    call(checked, C1, `set /a ${i}`, 1 + (i % 3));
  }

  wait(checked, 2000);
  expect(verdicts(checked)).toContain('I-WORD watch');
});

test('watches that are not restored after a reconnect violate I-WLOST', () => {
  const checked = start({ client: { rearmsWatches: false } });
  call(checked, C1, 'create /a v', 50);
  call(checked, C2, 'get -w /a', 50);
  act(checked, { type: 'disconnect-client', node: C2 });
  wait(checked, 1000);
  call(checked, C1, 'set /a x', 100);
  call(checked, C2, 'get /a', 100);
  expect(verdicts(checked)).toContain('I-WLOST watch');
});

test('learners that expire sessions by their own clocks violate I-SESS', () => {
  const checked = start({ server: { learnersExpireSessions: true } });
  call(checked, C1, 'create -e /e v', 100);
  for (const node of [C1, C2]) act(checked, { type: 'pause', node });
  wait(checked, 4000);
  expect(verdicts(checked)).toContain('I-SESS expired-elsewhere');
});
