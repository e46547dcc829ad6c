// Under generated faults, every sign in an application's picture is compared with the world, and every countdown with
// what happens later.

import { expect, test } from 'vitest';
import { peek } from '../../src/base/parts.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { findWorkingQuorum } from '../../src/ensemble/health.ts';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import type { ApplicationStage } from '../../src/view/application/stage.ts';
import { isUserNode, znodeDataText } from '../../src/view/record/znode-changes.ts';
import { dumpTree } from '../../src/zookeeper/server/tree/data-tree.ts';
import { listRepairs } from '../../web/panes/ensemble/application/repairs.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { activeBranch, goTo, type Session } from '../../web/worker/session.ts';
import { scenarioWith } from '../programs/run-program.ts';
import { repeats, sampleWhere } from '../support/sample.ts';
import { NOTHING } from './moment.ts';
import { APPS, appText, CROWD, ownershipsOf, pictureOf, play, playOn } from './play-application.ts';

const SEEDS = Array.from({ length: repeats(14, 1) }, (_, i) => i);

const silencers = (name: string): object[][] => [
  [{ kill: name }],
  [{ pause: name }],
  [{ cut: `${name} <> all` }],
  [{ kill: name }, { start: name }],
  ['SendThread', 'EventThread'].map((thread) => ({ stall: { server: name, thread } })),
];
const SERVER_FAULTS = [
  { kill: 's3' },
  { kill: ['s1', 's2'] },
  { pause: 's3' },
  { isolate: 's2' },
  { kill: ['s1', 's2', 's3'] },
];

function makeDraws(seed: string) {
  let count = 0;
  const below = (limit: number): number => drawBelow(makeKey(seed), streamOf('faults'), count++, limit);
  return { below, pick: <T>(options: readonly T[]): T => options[below(options.length)]! };
}

function notesOfRun(session: Session) {
  const { simulation } = activeBranch(session);
  const events = eventsBetween(checkpointsOf(simulation), 1, simulation.ensemble.world.events);
  return events.flatMap(({ at, node, notes }) => notes.map((note) => ({ at, node, note })));
}

const nearNames = ({ cards }: ApplicationStage) => cards.flatMap(({ isNear, names }) => (isNear ? names : []));
const countdownsOf = ({ cards, ties }: ApplicationStage) =>
  [...cards, ...ties].flatMap((each) => ('countdown' in each ? (each.countdown ?? []) : []));

/** The row that stands for a path, found without the picture's own lookup. */
function rowFor({ znodes }: ApplicationStage, path: string): string | undefined {
  const rows = znodes.filter((row) => row !== null);
  const folds = rows.filter((row) => row.kind === 'more' || (row.kind === 'znode' && row.folded > 0));
  const above = folds
    .filter((row) => path.startsWith(row.path.replace(/\/?$/, '/')))
    .sort((a, b) => b.path.length - a.path.length);
  return (rows.find(({ key }) => key === path) ?? above[0])?.key;
}

/** `sessions` collects the node of every session that a client was seen with. */
function checkSigns(session: Session, sessions: Map<string, number>): void {
  const picture = pictureOf(session);
  const { ensemble } = session.cursor;
  const { parts, nodes } = ensemble.world;
  for (const { node, client } of ensemble.clients) sessions.set(peek(parts, client).session, node);
  sessions.delete('0'.repeat(16));

  const leader = findWorkingQuorum(ensemble)?.leader;
  expect(picture.service === 'working').toBe(leader !== undefined);
  expect(leader === undefined ? countdownsOf(picture) : []).toEqual([]);
  if (leader === undefined) return;

  const tree = dumpTree(parts, leader.refs).map(({ node }) => node);
  const all = tree.filter(({ path }) => isUserNode(path));
  const { txns } = activeBranch(session).eventLog.commits;
  const rows = picture.znodes.flatMap((row) => (row === null || 'count' in row ? [] : row));
  expect(all.filter(({ path }) => rowFor(picture, path) === undefined)).toEqual([]);
  expect(new Set(rows.map(({ key }) => key)).size).toBe(rows.length);
  expect(picture.znodes.length).toBeLessThanOrEqual(16);
  for (const row of rows) {
    // The root gets a row if a step is about it, as a failed create of a sequential znode is.
    const znode = tree.find(({ path }) => (path || '/') === row.path);
    const truth = znode && [znodeDataText(znode.data), sessions.has(znode.ephemeralOwner)];
    expect(row.kind === 'znode' ? [row.value, row.isEphemeral] : undefined, row.path).toEqual(truth);
  }

  for (const card of picture.cards) {
    const drawn = (kind: string) =>
      new Set(picture.ties.flatMap((tie) => (tie.card === card.key && tie.kind === kind ? tie.rows : [])));
    const owned = all.filter(({ ephemeralOwner }) => card.nodes.includes(sessions.get(ephemeralOwner)!));
    expect(drawn('owns')).toEqual(new Set(owned.map(({ path }) => rowFor(picture, path))));

    const running = ensemble.clients.filter(
      ({ node }) => card.nodes.includes(node) && peek(parts, nodes[node]!.part).power === 'up',
    );
    const open = running.map(({ client }) => peek(parts, client)).filter(({ state }) => state !== 'CLOSED');
    const watched = open.flatMap(({ watches }) => Object.values(watches).flatMap((table) => [...table.keys()]));
    const rowOfWatch = (path: string) =>
      [...all, ...rows].some((each) => each.path === path)
        ? rowFor(picture, path)
        : picture.znodes.find((row) => row?.kind === 'others')?.key;

    expect(drawn('watches')).toEqual(new Set(watched.map(rowOfWatch)));

    for (const { mzxid } of all.filter(({ path }) => drawn('wrote').has(path))) {
      expect(card.nodes).toContain(sessions.get(txns.find(({ txn }) => txn.zxid === mzxid)!.txn.session));
    }
  }
}

/** Grows and prunes a random tree, and watches parts of it. */
const CHURN = scenarioWith(
  `export async function w(zk) {
    const pick = (options) => options[Math.floor(zk.random() * options.length)];
    for (;;) {
      const path = Array.from({ length: pick([1, 2, 2, 3, 3]) }, () => '/' + pick('abcd')).join('');
      const create = () => zk.create(path, 'new', { ephemeral: zk.random() < 0.2, sequential: zk.random() < 0.1 });
      const others = [() => zk.delete(path), () => zk.set(path, zk.name), () => zk.exists(path, () => {})];
      await pick([create, create, ...others])().catch(() => {});
      await zk.sleep(250);
    }
  }`,
  { clients: [{ name: 'w', count: 3, run: 'w', timeout: '4s' }] },
);

const textOf = (name: string): string => ({ crowd: CROWD, churn: CHURN })[name] ?? appText(name);

/** Pairs each application with each seed. CI tries only the `sampled` applications. */
function listRuns(...sampled: string[]): (readonly [name: string, seed: number])[] {
  const names = sampleWhere([...APPS, 'crowd', 'churn'], (name) => sampled.includes(name));
  return names.flatMap((name) => SEEDS.map((seed) => [name, seed] as const));
}

test.for(listRuns('master-failover', 'churn'))(
  'in %s, rows and lines match the world, seats stay, and the repairs settle the picture (seed %i)',
  { tags: ['release'] },
  ([name, seed]) => {
    const { below, pick } = makeDraws(`${name} ${seed}`);
    const session = play(textOf(name), 3 + below(3000) / 1000);
    const sessions = new Map<string, number>();
    const seatsOf = ({ cards }: ApplicationStage) => cards.map(({ key, isNear }) => [key, isNear]);
    const before = pictureOf(session);
    const watch = (frames: number): void => {
      for (let i = 0; i < frames; i++) {
        checkSigns(session, sessions);
        expect(seatsOf(pictureOf(session))).toEqual(seatsOf(before));
        playOn(session, session.time / 1e6 + pick([0.002, 0.3, 0.7, 1]));
      }
    };

    watch(1);
    playOn(session, ...pick(silencers(pick(nearNames(before)))));
    watch(below(24));
    playOn(session, pick(SERVER_FAULTS));
    watch(below(24));
    for (let i = 0; i < 5; i++) {
      const [repair] = listRepairs(frameAt(session, NOTHING).stage);
      playOn(session, ...(repair?.ends ?? []).map(([verb, value]) => ({ [verb]: value })));
    }

    expect(frameAt(session, NOTHING).stage.faults).toEqual([]);
    watch(20);

    const after = pictureOf(playOn(session, session.time / 1e6 + 15));
    const troubled = after.ties.filter(
      (tie) => ('session' in tie && tie.session !== 'live') || ('state' in tie && tie.state !== 'live'),
    );
    expect([after.service, countdownsOf(after), troubled]).toEqual(['working', [], []]);
    expect(after.znodes.filter((row) => row?.kind === 'deleted' && !['lock', 'churn'].includes(name))).toEqual([]);
  },
);

test.for(listRuns('service-registry', 'lock'))(
  'in %s, a countdown names the time at which the session expires, from the fault on (seed %i)',
  ([name, seed]) => {
    const { below, pick } = makeDraws(`countdown ${name} ${seed}`);
    const session = play(textOf(name), 3 + below(4000) / 1000);
    const victim = pick(nearNames(pictureOf(session)));
    const faults = silencers(victim).filter(
      (lines) => ownershipsOf(session, victim).length > 0 || !lines.some((line) => 'start' in line),
    );
    playOn(session, ...pick(faults));

    const deadlines = new Set<number | undefined>();
    for (let i = 0; i < 30; i++) {
      const frame = frameAt(session, NOTHING);
      deadlines.add(countdownsOf(frame.stage.application!)[0]?.endsAt);
      for (const { kind, endsAt } of frame.live.countdowns) if (kind === 'session') deadlines.add(endsAt);
      playOn(session, session.time / 1e6 + 0.08);
    }

    const expiries = notesOfRun(playOn(session, 19)).filter(({ note }) => note.type === 'session-expired');
    expect([...deadlines].map((at) => Math.round(at! / 1000))).toEqual(expiries.map(({ at }) => Math.round(at / 1000)));
  },
);

test('a deadline holds at every event while the last heartbeat travels to the leader', () => {
  const session = play(withSimpleTiming(appText('master-failover')), 2.254, { kill: 'master1' });
  const first = session.cursor.ensemble.world.events;
  const last = playOn(session, 4).cursor.ensemble.world.events;

  const deadlines = new Set<number | undefined>();
  for (let event = first; event <= last; event++) {
    goTo(session, event);
    deadlines.add(ownershipsOf(session, 'master1')[0]?.countdown?.endsAt);
    for (const { endsAt } of frameAt(session, NOTHING).live.countdowns) deadlines.add(endsAt);
  }

  expect([...deadlines]).toEqual([10e6]);
});
