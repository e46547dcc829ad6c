// Generates runs that stall an election or a handshake, and checks what the page says about them by playing on.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { kindOf } from '../../src/base/step.ts';
import { findWorkingQuorum, isQuorumPossible } from '../../src/ensemble/health.ts';
import type { EventRecord } from '../../src/kernel/world.ts';
import { advanceSimulation, forkSimulation } from '../../src/simulation/simulation.ts';
import type { Countdown, CountdownKind } from '../../src/view/live/countdowns.ts';
import { liveViewModel } from '../../src/view/live/view-model.ts';
import { QUORUM_PEER, RECV_WORKER } from '../../src/zookeeper/zab/thread-kinds.ts';
import { INITIAL_STATE } from '../../web/store/state.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';

export interface StallPlan {
  readonly seed: number;
  readonly servers: number;
  /** Each line with its time in seconds. */
  readonly lines: readonly (readonly [number, object])[];
}

export interface StallReport {
  /** The captions of the moments at which no leader had served for two seconds, although a quorum could talk. */
  readonly captions: string[];
  /** How each prediction ended, after its kind. */
  readonly outcomes: string[];
}

const SAMPLE_US = 370_000;
const TAIL_US = 40_000_000;
/** A thread acts a moment after its deadline. */
const SLACK_US = 20_000;

export const EXPLAINED =
  /will (give up|step down|send it again|try to connect|win in a moment)|keep failing|election is waiting|is in a loop|resends within|too few votes/;

export function drawStallPlan(seed: number): StallPlan {
  let draws = 0;
  const below = (n: number): number => drawBelow(makeKey(String(seed)), streamOf('stalls'), draws++, n);
  const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;
  const servers = pick([3, 3, 4, 5]);
  const names = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  const [heal, calm] = [{ heal: 'all' }, { calm: 'all' }];

  const drawFault = (server: string): readonly [fault: object, repair: object] => {
    const other = pick(names.filter((name) => name !== server));
    const type = pick(['NOTIFICATION', 'FOLLOWERINFO', 'LEADERINFO', 'ACKEPOCH', 'NEWLEADER', 'UPTODATE']);
    return pick([
      [{ kill: server }, { start: server }],
      [{ kill: server }, { start: server }],
      [{ pause: server }, { resume: server }],
      [{ pause: server }, { resume: server }],
      [{ 'power-loss': server }, { start: server }],
      [{ partition: [[server]] }, heal],
      [{ partition: [[server, other]] }, heal],
      [{ cut: `${server} > ${other}` }, heal],
      [{ cut: `${server} <> ${other}` }, heal],
      [{ drop: { type } }, calm],
      [{ hold: { type } }, calm],
      [{ disk: { server, full: 'true' } }, calm],
      [{ dns: { server, resolves: 'false' } }, calm],
      [{ clock: { server, speed: '50%' } }, calm],
    ] as const);
  };

  // The last fault usually hits the first leader, since most others leave it serving.
  const count = pick([1, 2, 3, 3]);
  const lines = Array.from({ length: count }, (_, i) => {
    const [fault, repair] = drawFault(i === count - 1 && below(4) > 0 ? `s${servers}` : pick(names));
    const at = 2 + 4 * i + below(3000) / 1000;
    const repairs = below(3) === 0 ? [] : [[at + 1 + below(25_000) / 1000, repair] as const];
    return [[at, fault] as const, ...repairs];
  });
  return { seed, servers, lines: lines.flat().sort(([a], [b]) => a - b) };
}

export function openStall({ seed, servers }: StallPlan): Session {
  const script = '[until: all serving, alice: create /a, workload: { clients: alice, do: set /a $n, rate: 1/s }]';
  const text = `name: Stall\nensemble: { servers: ${servers} }\nclients: [alice]\nscript: ${script}\n`;
  return openSession({ text, file: 'stall.yaml', seed: String(seed) });
}

export function examineStall(plan: StallPlan, session = openStall(plan)): StallReport {
  const pending = plan.lines.map(([seconds, line]) => ({ at: Math.round(seconds * 1e6), line: JSON.stringify(line) }));
  const end = pending.at(-1)!.at + TAIL_US;
  const report: StallReport = { captions: [], outcomes: [] };
  const checked = new Set<string>();
  let servedAt = 0;

  for (let time = SAMPLE_US; time < end; time += SAMPLE_US) {
    while (pending[0] !== undefined && pending[0].at <= time) {
      const { at, line } = pending.shift()!;
      moveTo(session, { time: at });
      performClick(session, line, at);
    }

    moveTo(session, { time });
    const { ensemble } = session.cursor;
    const live = liveViewModel(ensemble, activeBranch(session).eventLog, time);
    if (findWorkingQuorum(ensemble) !== null) servedAt = time;
    if (time - servedAt >= 2e6 && isQuorumPossible(ensemble)) {
      const cursor = { ...INITIAL_STATE.cursor, time };
      report.captions.push(statusCaptions({ ...INITIAL_STATE, cursor, live })[0].text);
    }

    for (const countdown of live.countdowns.filter(({ kind }) => kind in TIMEOUTS)) {
      const key = `${countdown.kind} ${countdown.name} ${countdown.endsAt}`;
      if (!checked.has(key)) report.outcomes.push(`${countdown.kind} ${playOn(session, countdown)}`);
      checked.add(key);
    }

    // A full disk's loop takes thousands of events a second, and says the same all the time.
    if (ensemble.world.events > 40_000) break;
  }

  return report;
}

const leaves =
  (...reasons: readonly string[]) =>
  (note: EventNote): boolean =>
    note.type === 'left-role' && reasons.includes(note.why);

/** What each timer says that it will do. */
const TIMEOUTS: Partial<Record<CountdownKind, (note: EventNote) => boolean>> = {
  follower: leaves('leader-silent'),
  joining: leaves('leader-silent', 'no-connection'),
  'quorum-connect': leaves('epoch-timeout'),
  'quorum-epoch': leaves('epoch-ack-timeout'),
  'quorum-sync': leaves('newleader-timeout'),
  vote: (note) => note.type === 'notification-timeout' && note.resent,
  'vote-connect': (note) => note.type === 'notification-timeout' && !note.resent,
};

/** Returns whether a copy of the run does what the countdown says on time, or else meets its "unless". */
function playOn(session: Session, { kind, node, endsAt }: Countdown): 'fired' | 'averted' | 'wrong' {
  const copy = forkSimulation(activeBranch(session).simulation);
  const { world } = copy.ensemble;
  const hasFired = (): boolean => world.record.node === node && notesOf(world.record).some(TIMEOUTS[kind]!);
  const stops = (): boolean => hasFired() || (world.record.node === node && isAverted(kind, world.record));
  if (advanceSimulation(copy, { until: endsAt + SLACK_US, stops }) !== 'asked') return 'wrong';
  if (!hasFired()) return 'averted';
  return world.now >= endsAt - SLACK_US ? 'fired' : 'wrong';
}

/** Returns whether the server got what it was waiting for: a quorum's answers, a vote, or word from its leader. */
function isAverted(kind: CountdownKind, record: EventRecord): boolean {
  const { input, thread } = record;
  if (kind.startsWith('quorum-')) {
    return notesOf(record).some(({ type }) => ['epoch-proposed', 'current-epoch', 'established'].includes(type));
  }

  const reader = kind.startsWith('vote') ? RECV_WORKER : QUORUM_PEER;
  return kindOf(thread) === reader && ['packet', 'closed', 'connected', 'refused'].includes(input?.type ?? '');
}
