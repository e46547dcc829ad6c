/**
 * The run in which every read returns its value. A client with a stale read gets a follower of its own, and the run
 * holds the first proposal that the read must miss. Everyone else shares a follower that keeps up.
 */

import { unreachable } from '../base/assert.ts';
import { quoteWord } from '../zookeeper/client/zkcli-words.ts';
import type { RunGuide, ScenarioData } from './problem.ts';
import { findLatestPositions, playWrites, type ReadsQuestion, type Step, type Timeline } from './reads.ts';

type Line = Readonly<Record<string, unknown>>;

interface Plan {
  readonly timeline: Timeline;
  /** The counter of the last zxid at each position. */
  readonly counters: readonly number[];
  /** The counter of the last zxid that each read sees, by step. */
  readonly seen: ReadonlyMap<number, number>;
}

interface Hold {
  readonly client: string;
  readonly counter: number;
}

/** Long enough to see, and for the followers that aren't held to catch up. */
const PAUSE = { wait: '20ms' };

/** No read may be open or stuck. */
export function buildReadsRun(question: ReadsQuestion, guide: RunGuide): ScenarioData {
  const { zeroed, steps } = question;
  const clients = [...new Set(steps.map(({ client }) => client))];
  const plan = planRun(question, clients.length);
  const holds = listHolds(steps, plan);

  const lagging = clients.filter((client) => holds.some((hold) => hold.client === client));
  const servers = Math.max(3, 2 * lagging.length + 1);
  const serverOf = (client: string): string =>
    `s${lagging.includes(client) ? lagging.indexOf(client) + 1 : servers - 1}`;
  const connected = `${clients.join(', ')} are connected`;

  return {
    ...guide,
    preset: 'fixed',
    timing: 'simple',
    ensemble: { servers },
    clients: clients.map((client) => ({ name: client, servers: serverOf(client) })),
    start: 'none',
    begin: [connected, ...zeroed.map((path) => `${path} = 0 on all`)].join(' && '),
    script: [
      // The last server wins if it's among the first quorum.
      { start: Array.from({ length: (servers + 1) / 2 }, (_, i) => `s${servers - i}`).join(', ') },
      { until: `s${servers} serving` },
      { start: Array.from({ length: (servers - 1) / 2 }, (_, i) => `s${i + 1}`).join(', ') },
      { until: 'all serving' },
      { start: clients.join(', ') },
      { until: connected },
      ...zeroed.map((path) => ({ [String(clients[0])]: `create ${path} 0` })),
      PAUSE,
      ...listLines(steps, plan, holds, serverOf),
    ],
  };
}

/** Returns the step as a zkCli command. */
export function commandOf(step: Step): string {
  switch (step.op) {
    case 'create':
    case 'set': {
      const flags = [
        ...(step.op === 'create' && step.isEphemeral ? ['-e'] : []),
        ...(step.value.startsWith('-') ? ['--'] : []),
      ];
      return [step.op, ...flags, quoteWord(step.path), quoteWord(step.value)].join(' ');
    }
    case 'get':
    case 'delete':
      return `${step.op} ${quoteWord(step.path)}`;
    case 'sync':
      return 'sync /';
    case 'expire':
      return 'session expires';
    default:
      return unreachable(step);
  }
}

/** Each session takes a zxid, and so does each write that reaches the leader, even if it fails there. */
function planRun(question: ReadsQuestion, sessions: number): Plan {
  const timeline = playWrites(question);
  let counter = sessions + question.zeroed.length;
  const counters = [counter];
  for (const [i, { op }] of question.steps.entries()) {
    if (op !== 'get' && op !== 'sync' && timeline.errors[i] !== 'SESSIONEXPIRED') counter++;
    counters.push(counter);
  }

  const seen = [...findLatestPositions(question)].map(([step, position]) => [step, counters[position] ?? 0] as const);
  return { timeline, counters, seen: new Map(seen) };
}

function listHolds(steps: readonly Step[], { counters, seen }: Plan): Hold[] {
  const holds = steps.flatMap(({ client }, i) => {
    const counter = seen.get(i);
    return counter === undefined || counter === counters[i] ? [] : [{ client, counter: counter + 1 }];
  });

  const firstLike = ({ client, counter }: Hold): Hold | undefined =>
    holds.find((other) => other.client === client && other.counter === counter);
  return holds.filter((hold) => firstLike(hold) === hold);
}

function listLines(
  steps: readonly Step[],
  { timeline, counters, seen }: Plan,
  holds: readonly Hold[],
  serverOf: (client: string) => string,
): Line[] {
  const packetOf = ({ client, counter }: Hold): Line => ({
    type: 'PROPOSAL',
    to: serverOf(client),
    zxid: `1.${counter}`,
  });
  let held: Hold[] = [];

  return steps.flatMap((step, i) => {
    const [before = 0, after = 0] = counters.slice(i);
    const needed = seen.get(i) ?? before;
    const released = held.filter(({ client, counter }) => client === step.client && counter <= needed);
    const added = holds.filter(({ counter }) => counter === after && after > before);
    held = [...held.filter((hold) => !released.includes(hold)), ...added];

    return [
      ...released.map((hold) => ({ release: packetOf(hold) })),
      ...(released.length > 0 ? [PAUSE] : []),
      ...added.map((hold) => ({ hold: packetOf(hold) })),
      ...performStep(step, timeline.errors[i] ?? 'ok'),
      ...(after > before ? [PAUSE] : []),
    ];
  });
}

function performStep(step: Step, result: string): Line[] {
  if (step.op === 'expire') return [{ expire: step.client }, { until: `${step.client} is closed` }];
  return [{ [step.client]: commandOf(step), expect: step.op === 'get' ? step.value : result }];
}
