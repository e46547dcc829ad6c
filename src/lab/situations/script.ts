/**
 * A situation is a scripted hidden run. Its seed changes only timings and never what the student's code is asked, so no
 * secret can miss it. Alice is the only client, and her session outlasts every restart, so a script has exactly the
 * transactions that it writes.
 */

import { formatScenarioYaml } from '../../scenario/format.ts';
import type { HiddenRunSetting } from '../lab.ts';

export type Lines = readonly Readonly<Record<string, unknown>>[];

/** Ends with a write, because a server that lacks a transaction violates an invariant only when it applies a later one. */
export function situation(name: string, lines: Lines, head: Readonly<Record<string, unknown>> = {}): HiddenRunSetting {
  const script = [...lines, { until: 'all serving' }, ...write(1)];
  const clients = [{ name: 'alice', timeout: '40s', connectDelay: '100ms' }];
  return (seed) => formatScenarioYaml({ name, seed, clients, ...head, script, expect: ['same tree on all'] });
}

/** Commits `count` writes, and waits until every running server has them on disk. */
export function write(count: number): Lines {
  if (count === 0) return [];
  return [...connect(), ...sendWrites(count - 1), { alice: 'create -s /item-', expect: 'ok' }, { wait: '100ms' }];
}

/** The server logs `count` writes that reach nobody else, and loses power. It has to be the leader. */
export function logAlone(server: string, count: number): Lines {
  return [
    ...moveTo(server),
    { cut: `${server} > all except ${server}` },
    ...sendWrites(count),
    { wait: '100ms' },
    { 'power-loss': server },
    { heal: 'all' },
    { disconnect: 'alice' },
  ];
}

export function startAndServe(servers: string): Lines {
  return [{ start: servers }, { until: `${servers} serving` }];
}

export function moveTo(server: string): Lines {
  return [...connect(), { move: { client: 'alice', to: server } }, { until: `alice is connected to ${server}` }];
}

/** Alice needs a moment to notice that her server is gone. */
function connect(): Lines {
  return [{ wait: '20ms' }, { until: 'alice is connected' }];
}

function sendWrites(count: number): Lines {
  return count === 0 ? [] : [{ repeat: count, do: [{ alice: 'create -s /item-', async: true }] }];
}
