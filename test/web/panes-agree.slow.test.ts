// No two panes contradict each other or the world, in the shipped scenarios with their bugs on, and in generated runs.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseZxid } from '../../src/base/zxid.ts';
import { findWorkingQuorum } from '../../src/ensemble/health.ts';
import type { Frame } from '../../src/view/frame.ts';
import { recordFill } from '../../src/view/logs/record-fill.ts';
import { overlayTrees, type Overlay } from '../../src/view/znodes/overlay.ts';
import { collectZnodeFacts } from '../../src/view/znodes/znode-facts.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import { sortedListOf } from '../../src/zookeeper/server/tree/name-set.ts';
import { listZxidsOnAll, selectCardRecords } from '../../web/panes/ensemble/scene/records.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { activeBranch, extendBranch, type Session } from '../../web/worker/session.ts';
import { everyNth, repeats, sampleOf } from '../support/sample.ts';
import { compareCharts, compareHeadings, compareStepCharts } from './chart-oracles.ts';
import { compareFaults, compareServers, compareTransactions } from './fact-oracles.ts';
import { describePlan, MENU_FAULTS, planFaults, planLongerFaults, playPlan } from './generated-faults.ts';
import { liveMoments, openLive, playTo } from './live-run.ts';
import { ALL, NOTHING, sessionAt } from './moment.ts';
import { compareOutages, compareProcesses, compareSessionEnds, makeDeadlineCheck } from './world-oracles.ts';

const FOLDERS = ['basics', 'bugs', 'failures', 'services', 'sync'];
/** In these, a server has applied an uncommitted write or skipped a deletion, or it receives a SNAP. */
const HARD_CASES = ['bugs/zookeeper-1549', 'bugs/zookeeper-1367', 'bugs/zookeeper-2355'];
const EVENTS_MAX = 2500;

const scenarios = FOLDERS.flatMap((folder) =>
  readdirSync(`scenarios/${folder}`).flatMap((file) =>
    file.endsWith('.yaml') ? `${folder}/${file.slice(0, -'.yaml'.length)}` : [],
  ),
);

function* framesOf(id: string, stride: number): Generator<[Session, Frame]> {
  const session = sessionAt(id, 0);
  while (session.cursor.ensemble.world.events < EVENTS_MAX && extendBranch(session, 60e6, stride) > 0) {
    session.time = session.cursor.ensemble.world.now;
    yield [session, frameAt(session, { ...ALL, list: null })];
  }
}

/** Returns the children that Znodes shows for a server, written as on a card. */
function listChildren(overlay: Overlay, path: string, node: number): string {
  const { ensemble, shown } = overlay;
  const names = shown.flatMap(({ refs }) => {
    const parent = nodeAt(ensemble.world.parts, refs, path);
    return parent === null ? [] : sortedListOf(parent.children);
  });
  const isHeld = (name: string): boolean =>
    collectZnodeFacts(overlay, `${path}/${name}`).versions.some(
      ({ state, nodes }) => state !== null && nodes.includes(node),
    );

  return `[${[...new Set(names)].filter(isHeld).toSorted().join(', ')}]`;
}

function* compareCopies(session: Session, { stage }: Frame): Generator<string> {
  const overlay = overlayTrees(session.cursor.ensemble, activeBranch(session).eventLog, -1);
  for (const { node, znode: card } of stage.subject?.servers ?? []) {
    const version =
      card === null
        ? undefined
        : collectZnodeFacts(overlay, card.path).versions.find(({ nodes }) => nodes.includes(node));
    if (card === null || version === undefined) continue;

    // A card that lists children says whether that list is stale, and Znodes has a row for each child.
    if (card.value === listChildren(overlay, card.path, node)) {
      const differs = overlay.shown.some((other) => listChildren(overlay, card.path, other.node) !== card.value);
      if (card.isStale && !differs) yield `the children of ${card.path} are stale on a card, but agree in Znodes`;
      continue;
    }

    const committed = card.value === null ? 'missing' : card.isStale ? 'stale' : 'current';
    const onCard = card.isAbandoned ? 'abandoned' : card.isUncommitted ? 'uncommitted' : committed;
    const change = version.uncommitted?.nodes.includes(node) === true ? version.uncommitted : version.state;
    const inTree = change?.status ?? 'missing';
    if (onCard !== inTree) yield `${card.path} is ${onCard} on a card, but ${inTree} in Znodes`;
  }
}

function* compareLeaders(session: Session, { stage, live, logs, timeline, cursor }: Frame): Generator<string> {
  for (const { node, name, role } of logs!.rows) {
    const card = stage.servers.find((server) => server.node === node)!;
    if (!card.paused && (role === 'leader') !== (card.role === 'leading')) {
      yield `${name} is ${role} in Logs, but ${card.role} on its card`;
    }
  }

  const { condition } = live;
  const hasQuorum = stage.quorum.together >= stage.quorum.needed;
  if (condition.kind === 'no-quorum' && findWorkingQuorum(session.cursor.ensemble) !== null) {
    yield 'the caption denies a working quorum';
  }

  if (condition.kind !== 'working' || stage.servers.length === 1) return;

  const leader = stage.servers.find(({ name }) => name === condition.leader)!;
  const term = timeline!.strip[1]!.spans.findLast(({ from, to }) => from <= cursor.time && cursor.time <= to);
  if (leader.role !== 'leading') yield `the caption says that ${leader.name} leads, but its card says ${leader.role}`;

  // With a bug, two servers can each lead a quorum, and the strip has the later one.
  const named = stage.servers.find(({ name }) => name === term?.name);
  const isRival =
    activeBranch(session).run.mutations.length > 0 && named?.role === 'leading' && named.epoch >= leader.epoch;
  if (named !== leader && !isRival) {
    yield `the caption says that ${leader.name} leads, but the strip says ${term?.name}`;
  }

  if (!hasQuorum) yield 'the caption has a working leader, but the picture has no quorum';
}

function* compareRecords({ stage, logs }: Frame): Generator<string> {
  const context = { marks: [], zxidsOnAll: listZxidsOnAll(stage.servers) };
  for (const server of stage.servers) {
    const { cells } = logs!.rows.find(({ node }) => node === server.node)!;
    for (const { zxid, storage, fill } of selectCardRecords(server, context, 112)) {
      // A block stands for many records.
      const i = logs!.columns.findIndex(({ from, to }) => from === to && from === parseZxid(zxid));
      if (i === -1) continue;

      const onCard = `${storage}, ${fill}`;
      const inLog = `${cells[i]!.storage}, ${recordFill(cells[i]!, logs!.columns[i]!.isOnAll)}`;
      if (onCard !== inLog) yield `${zxid} is ${onCard} on ${server.name}'s card, but ${inLog} in its log`;
    }
  }
}

function listContradictions(id: string, stride: number): string[] {
  const found = new Map<string, number>();
  for (const [session, frame] of framesOf(id, stride)) {
    for (const what of [
      ...compareCopies(session, frame),
      ...compareLeaders(session, frame),
      ...compareRecords(frame),
    ]) {
      found.set(what, found.get(what) ?? frame.cursor.event);
    }
  }
  return [...found].map(([what, event]) => `${id}, event ${event}: ${what}`);
}

test('the cards, Znodes, Logs, the caption, and the strip agree on copies, records, the leader, and the quorum', () => {
  const sample = scenarios.filter((id, i) => HARD_CASES.includes(id) || i % repeats(1, 24) === 0);
  expect(sample.flatMap((id) => listContradictions(id, repeats(13, HARD_CASES.includes(id) ? 13 : 97)))).toEqual([]);
});

test(
  'the card, Whole run, Metrics, lessons, and countdowns agree with the world under the faults in the menus',
  { tags: ['release'] },
  () => {
    const found: string[] = [];
    const seeds = Array.from({ length: repeats(1000, MENU_FAULTS.length) }, (_, i) => i + 1);
    for (const seed of everyNth(seeds, 7)) {
      const plan = planFaults(seed);
      const checks = [compareProcesses, compareSessionEnds, makeDeadlineCheck(), compareOutages];
      const firstSeen = new Map<string, number>();

      for (const session of playPlan(plan, 97)) {
        const frame = frameAt(session, NOTHING);
        for (const what of checks.flatMap((check) => [...check(session, frame)])) {
          firstSeen.set(what, firstSeen.get(what) ?? session.time);
        }
      }

      found.push(...[...firstSeen].map(([what, time]) => `${describePlan(plan)}, ${time / 1e6} s: ${what}`));
    }
    expect(found).toEqual([]);
  },
);

const SEEDS_PER_TEST = 25;

test.for(Array.from({ length: repeats(12, 1) }, (_, i) => 1 + i * SEEDS_PER_TEST))(
  'no two panes disagree about a fault, a server, or a transaction, with three servers or five (from seed %i)',
  (first) => {
    const found: string[] = [];
    const seeds = Array.from({ length: SEEDS_PER_TEST }, (_, i) => first + i);
    for (const plan of everyNth(seeds, 7, 6).map(planLongerFaults)) {
      const firstSeen = new Map<string, number>();
      for (const session of playPlan(plan, 131)) {
        const frame = frameAt(session, { ...ALL, list: null });
        const checks = [compareFaults, compareServers, compareTransactions];
        for (const what of [...checks.flatMap((check) => [...check(session, frame)]), ...compareRecords(frame)]) {
          firstSeen.set(what, firstSeen.get(what) ?? frame.cursor.event);
        }
      }

      found.push(...[...firstSeen].map(([what, event]) => `${describePlan(plan)}, event ${event}: ${what}`));
    }
    expect(found).toEqual([]);
  },
);

test(
  "every heading, row, and save of a chart happened, in that order, and a takeover's phases add up to the card's election",
  { tags: ['release'] },
  () => {
    const seeds = Array.from({ length: repeats(150, 3) }, (_, i) => 1 + i * repeats(1, 21));
    const found = seeds.map(planFaults).flatMap((plan) => {
      const session = [...playPlan(plan, 500)].at(-1)!;
      return [...compareCharts(session)].map((what) => `${describePlan(plan)}: ${what}`);
    });
    expect(found).toEqual([]);
  },
);

test('no heading says that an isolated leader expired a session', () => {
  expect([...compareHeadings(playTo(playTo(openLive(), 5, { isolate: 'leader' }), 17))]).toEqual([]);
});

test("a chart has the message that each of a script's steps sends", () => {
  const found = scenarios
    .filter((_, i) => i % repeats(2, 48) === 0)
    .flatMap((id) => {
      const session = sessionAt(id, 0);
      extendBranch(session, 60e6, EVENTS_MAX);
      return [...compareStepCharts(session)].map((what) => `${id}: ${what}`);
    });
  expect(found).toEqual([]);
});

test.for(sampleOf([1, 2, 3, 4], 1))(
  'a record looks the same on a card and in its log during a live run with faults (seed %i)',
  (seed) => {
    const found: string[] = [];
    for (const session of liveMoments(seed)) found.push(...compareRecords(frameAt(session, { ...ALL, list: null })));
    expect([...new Set(found)]).toEqual([]);
  },
);

test.for([
  ['bugs/zookeeper-1549', 'an uncommitted value makes no other copy stale', false],
  ['bugs/zookeeper-1367', 'a skipped deletion leaves a stale copy', true],
] as const)('at the end of %s, %s', ([id, , hasStaleCopy]) => {
  const session = sessionAt(id, 0);
  extendBranch(session, 60e6, EVENTS_MAX);
  const cards = frameAt(session, ALL).stage.subject!.servers;
  expect(cards.some(({ znode }) => znode!.isStale)).toBe(hasStaleCopy);
});
