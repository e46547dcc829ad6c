// Generates runs with random faults, and plays them as the page's worker does.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { extendBranch, type Session } from '../../web/worker/session.ts';

interface TimedLine {
  readonly at: number;
  readonly line: string;
}

export interface FaultPlan {
  readonly seed: number;
  readonly servers: number;
  /** An action that can't make anything time out. */
  readonly harmless: TimedLine;
  readonly faults: readonly TimedLine[];
}

const END_US = 26_000_000;

export function randomFaults(seed: number): FaultPlan {
  let draws = 0;
  const below = (n: number): number => drawBelow(makeKey(String(seed)), streamOf('faults'), draws++, n);
  const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;
  const servers = pick([3, 3, 5]);
  const names = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  const server = (): string => pick([...names, names.at(-1)!]);
  const fault = (): object => {
    const one = server();
    const other = pick(names.filter((name) => name !== one));
    return pick([
      { partition: [[one]] },
      { partition: [[one, other]] },
      { cut: `${one} > ${other}` },
      { cut: `${one} <> ${other}` },
      { pause: pick([one, 'alice']) },
      { 'power-loss': one },
      { kill: one },
      { 'cut-off': 'bob' },
    ]);
  };

  const times = [2, 5, 9].slice(0, pick([1, 2, 3])).map((second) => second * 1_000_000 + below(2_000_000));
  const faults = times.map((at) => ({ at, line: JSON.stringify(fault()) }));
  if (below(3) === 0) faults.push({ at: 18_000_000, line: '{"heal":"all"}' });
  const harmless = { at: 1_500_000, line: JSON.stringify({ link: { from: 's1', to: names.at(-1), latency: '2ms' } }) };
  return { seed, servers, harmless, faults };
}

export function playFaults({ seed, servers, harmless, faults }: FaultPlan, until = END_US): Session {
  const text = `name: Faults\nensemble: { servers: ${servers} }\nclients: [{ name: alice }, { name: bob }]\nscript: [{ until: all serving }]\n`;
  const session = openSession({ text, file: 'faults.yaml', seed: String(seed) });
  for (const { at, line } of [harmless, ...faults].filter((each) => each.at <= until)) {
    extendBranch(session, at, Infinity);
    performClick(session, line, at);
  }

  extendBranch(session, until, Infinity);
  return session;
}
