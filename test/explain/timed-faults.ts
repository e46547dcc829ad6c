// Runs with three faults at fixed times, so that a replay can leave any of them out and still compare the rest.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

export interface Plan {
  readonly seed: number;
  readonly servers: number;
  readonly faults: readonly { readonly atMs: number; readonly line: string }[];
}

/** A timeout, or a lost connection. */
export interface Effect {
  readonly event: number;
  readonly at: number;
  readonly kind: string;
}

/** A and B are different servers, and the leader is the likeliest choice. */
const FAULTS = [
  '(kill|pause|isolate|power-loss|stop|restart): A',
  '(kill|pause|isolate|power-loss): A, for: (200ms|1s|8s)',
  'cut: A (>|>|<>) B',
  'cut: A > B, for: (1s|8s)',
  'cut: (ann > s1|s1 > ann|bob > A|A > bob)',
  '(cut-off|pause): (ann|bob), for: (1s|8s|12s)',
  'link: { from: A, to: (ann|B|B), latency: (80ms|300ms) }',
  'link: { from: A, to: B, loss: (5%|90%) }',
  'stall: { server: A, thread: SyncThread }',
  'disk: { server: A, slow: (20|10000) }',
  'clock: { server: A, speed: (50%|200%) }',
  '(hold|drop): { from: A, to: B, type: (ACK|PING|PROPOSAL) }',
];

export function drawPlan(seed: number): Plan {
  const [key, stream] = [makeKey(String(seed)), streamOf('timed-faults')];
  let draws = 0;
  const pick = <T>(choices: readonly T[]): T => choices[drawBelow(key, stream, draws++, choices.length)]!;
  const servers = pick([3, 3, 5]);
  const names = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  const likely = [...names, `s${servers}`, 's1'];

  let atMs = 3000;
  const faults = [1, 2, 3].map(() => {
    const a = pick(likely);
    const b = pick(likely.filter((name) => name !== a));
    const line = pick(FAULTS).replaceAll(/\((.*?)\)/g, (_, choices: string) => pick(choices.split('|')));
    atMs += pick([10, 100, 1000, 3000, 6000]);
    return { atMs, line: line.replace(/\bA\b/, a).replace(/\bB\b/, b) };
  });
  return { seed, servers, faults };
}

export function scriptOf({ seed, servers, faults }: Plan): string {
  return `name: Three faults
seed: ${seed}
ensemble: { servers: ${servers} }
clients: [{ name: ann, servers: s1 }, bob]
script:
  - { workload: { clients: [ann], do: create -s /n, rate: 1/s }, at: 2s }
${faults.map(({ atMs, line }) => `  - { ${line}, at: ${atMs}ms }\n`).join('')}  - { wait: 1ms, at: 36s }
`;
}

/** Names a timeout or a lost connection, so that another run can be searched for it; null for any other note. */
function kindOf(note: EventNote): string | null {
  if (note.type === 'session-expired') return `expires ${note.session}`;
  if (note.type === 'left-role') return `stops ${note.role}`;
  if (note.type === 'handler-closed') return note.why.includes('timeout') ? `drops ${note.sid}` : null;
  return note.type === 'client-state' && note.state === 'CONNECTING' && note.server !== null
    ? `loses ${note.server}`
    : null;
}

export function playPlan(
  plan: Plan,
  onEvent: (ensemble: Ensemble, effect: Effect | null) => void = () => {},
): Effect[] {
  const effects: Effect[] = [];
  runToEnd(openRun(parseScenario(scriptOf(plan), 'faults.yaml'), { traced: true }), (ensemble) => {
    const { record } = ensemble.world;
    const [kind] = notesOf(record).flatMap((note) => kindOf(note) ?? []);
    const effect = kind === undefined ? null : { event: record.id, at: record.at, kind: `${record.node} ${kind}` };
    if (effect !== null) effects.push(effect);
    onEvent(ensemble, effect);
  });
  return effects;
}
