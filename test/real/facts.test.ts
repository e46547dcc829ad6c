// Facts about a real server fill the memory and the disk of its node. No process is started here.

import { expect, test } from 'vitest';
import { performAction } from '../../src/actions/action.ts';
import { notesOf } from '../../src/actions/note.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { PROGRAM_EXTRAS } from '../../src/ensemble/program-extras.ts';
import type { RealServerObservation } from '../../src/ensemble/real-action.ts';
import { makeServerOptions, makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { serverContextOf } from '../../src/ensemble/views.ts';
import { acceptsClients } from '../../src/gateway/status.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { choosePorts } from '../../src/real-server/ports.ts';
import { formatZooCfg } from '../../src/real-server/settings.ts';
import { makeTxn } from '../support/scripted-notes.ts';

function makeReal() {
  const ensemble = makeEnsemble(
    makeEnsembleSpec({
      servers: makeServerOptions(3).map((server, i) => (i === 0 ? { ...server, isReal: true } : server)),
      extras: PROGRAM_EXTRAS,
    }),
  );

  const { world } = ensemble;
  const notes: string[] = [];
  world.observe = () => notes.push(...world.record.notes.map(({ type }) => type));
  const run = (): void => void runUntil(world, world.now + 10_000);
  performAction(ensemble, { type: 'start', node: 0 });
  run();
  const learn = (fact: RealServerObservation): void => {
    performAction(ensemble, { type: 'real', node: 0, input: { type: 'fact', fact } });
    run();
  };

  return { ensemble, notes, learn };
}

test('a real server is shown as serving once it reports that it is', () => {
  const { ensemble, learn } = makeReal();
  const serves = (): boolean => acceptsClients(ensemble.world, 0, ensemble.servers[0]!.refs);
  expect(serves()).toBe(false);
  learn({ type: 'serving', serving: true });
  expect(serves()).toBe(true);
});

test("a real server's writes are recorded even when its simulated disk is full", () => {
  const { ensemble, learn } = makeReal();
  performAction(ensemble, { type: 'disk', node: 0, faults: { full: true } });
  learn({ type: 'epoch', file: 'currentEpoch', epoch: 3 });
  learn({ type: 'log-partial', file: 'log.1' });
  const { disk } = serverContextOf(ensemble, 0);
  expect(disk.record('currentEpoch', 0)).toMatchObject({ epoch: 3 });
  expect(disk.record('log.1', 0)).toMatchObject({ type: 'partial-append' });
});

test('a null pointer during synchronization is recorded as a bad commit', () => {
  const { notes, learn } = makeReal();
  learn({ type: 'null-pointer' });
  expect(notes).toContain('bad');
});

test("a write that a CommitProcessor applies counts as a commit, even when the server isn't serving", () => {
  const { ensemble, learn } = makeReal();
  const { world } = ensemble;
  const ways: string[] = [];
  world.observe = () =>
    ways.push(...notesOf(world.record).flatMap((note) => (note.type === 'delivered' ? [note.via] : [])));
  const txn = makeTxn(makeZxid(1, 1));
  learn({ type: 'logged', file: 'log.100000001', txn });
  learn({ type: 'applied', zxid: txn.zxid });
  learn({ type: 'applied', zxid: txn.zxid, isCommit: true });
  expect(ways).toEqual(['sync', 'commit']);
});

test("the real server's zoo.cfg marks an observer as an observer", async () => {
  const servers = makeServerOptions(3, 1);
  const ports = await choosePorts(servers);
  const { zoo, server } = makeEnsembleSpec({ servers });
  expect(formatZooCfg({ zoo, server }, 'x', 4, ports)).toMatch(
    /^peerType=observer\n(?:server\.\d=.*:participant\n){3}server\.4=.*:observer\n$/m,
  );
});
