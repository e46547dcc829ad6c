// External connections without the gateway. They must cope with every fault that the kernel injects into servers and
// network.

import { describe, expect, test } from 'vitest';
import { performAction } from '../../src/actions/action.ts';
import type { HostInput } from '../../src/base/step.ts';
import { makeEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import type { TcpAction } from '../../src/ensemble/tcp-action.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { NO_SESSION } from '../../src/zookeeper/server/protocol.ts';
import { startAll } from '../support/start-all.ts';

const OUTSIDE = 3;
const SECOND = 1_000_000;

interface Received {
  readonly ensemble: Ensemble;
  /** Messages to the external threads, abbreviated. */
  readonly received: string[];
  readonly act: (action: DistributiveOmit<TcpAction, 'node'>) => boolean;
  readonly runFor: (us: number) => void;
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

function serving(): Received {
  const ensemble = makeEnsemble(
    makeEnsembleSpec({ mode: 'coarse', outside: true, guard: true, startUs: 1_700_000_000 * SECOND }),
  );
  const { world } = ensemble;
  startAll(ensemble);
  runUntil(world, world.now + 5 * SECOND);
  const received: string[] = [];
  world.observe = ({ record: { node, actor, input } }) => {
    if (node === OUTSIDE && actor === 'thread' && input !== null) received.push(shortOf(input as HostInput));
  };

  return {
    ensemble,
    received,
    act: (action) => performAction(ensemble, { ...action, node: OUTSIDE }).applied,
    runFor: (us) => void runUntil(world, world.now + us),
  };
}

function shortOf(input: HostInput): string {
  if (input.type === 'packet') return input.packet.type;
  return input.type === 'closed' ? `closed ${input.how}` : input.type;
}

const open = { type: 'tcp-open', connection: 1, server: 0, address: '127.0.0.1:5000' } as const;
const hello = {
  type: 'tcp-packet',
  connection: 1,
  packet: { type: 'CONNECT', session: NO_SESSION, password: '', timeoutMs: 10_000, lastZxidSeen: 0, readOnly: false },
} as const;

describe('an external connection', () => {
  test('connects and gets a session', () => {
    const { act, runFor, received } = serving();
    act(open);
    runFor(SECOND);
    expect(act(hello)).toBe(true);
    runFor(SECOND);
    expect(received).toEqual(['dial', 'connected', 'CONNECTED']);
  });

  test('is refused while the process is down and gets no reply from a powered-off server', () => {
    const { act, runFor, received, ensemble } = serving();
    performAction(ensemble, { type: 'kill', node: 0 });
    performAction(ensemble, { type: 'power-loss', node: 1, keep: 'none', torn: false });
    act(open);
    act({ ...open, connection: 2, server: 1 });
    runFor(SECOND);
    expect(received).toEqual(['dial', 'dial', 'refused']);
  });

  test('closes when the server is killed', () => {
    const { act, runFor, received, ensemble } = serving();
    act(open);
    runFor(SECOND);
    performAction(ensemble, { type: 'kill', node: 0 });
    runFor(SECOND);
    expect(received).toEqual(['dial', 'connected', 'closed eof']);
    expect(act(hello)).toBe(false);
  });

  test("stops reading while it's held and resumes when it's released", () => {
    const { act, runFor, received } = serving();
    act(open);
    runFor(SECOND);
    act({ type: 'tcp-hold', connection: 1 });
    act(hello);
    runFor(SECOND);

    // The read that was already in progress completes; the hold then stops all further ones.
    expect(received).toEqual(['dial', 'connected', 'CONNECTED']);
    act({ type: 'tcp-packet', connection: 1, packet: { type: 'OP', xid: 1, operation: { op: 'ping' } } });
    runFor(SECOND);
    expect(received).toHaveLength(3);
    act({ type: 'tcp-take', connection: 1 });
    runFor(SECOND);
    expect(received.slice(3)).toEqual(['take', 'REPLY']);
  });

  test.each(['eof', 'reset'] as const)('closes on both sides when the client ends it with %s', (how) => {
    const { act, runFor, received } = serving();
    act(open);
    runFor(SECOND);
    expect(act({ type: 'tcp-close', connection: 1, how })).toBe(true);
    runFor(SECOND);
    expect(received).toEqual(['dial', 'connected', 'interrupted']);
    expect(act(hello)).toBe(false);
    expect(act({ type: 'tcp-close', connection: 1, how })).toBe(false);
  });

  test("can be closed while it's still connecting", () => {
    const { act, runFor, received, ensemble } = serving();
    performAction(ensemble, { type: 'cut', from: OUTSIDE, to: 0 });
    act(open);
    runFor(SECOND);
    act({ type: 'tcp-close', connection: 1, how: 'eof' });
    runFor(SECOND);
    expect(received).toEqual(['dial', 'interrupted']);
  });
});
