// With bugs switched on, checks the cards, "repaired", "in sync", and "on my disk" against the servers' trees, and
// against a real power loss.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { serverView } from '../../src/ensemble/views.ts';
import type { Frame } from '../../src/view/frame.ts';
import { znodeDataText } from '../../src/view/record/znode-changes.ts';
import { dumpTree, nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import { conditionText } from '../../web/text/captions.ts';
import { syncLabel } from '../../web/text/rejoin.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { forkBranchAt, activeBranch, cursorEvent, extendBranch, type Session } from '../../web/worker/session.ts';
import { repeats, sampleWhere } from '../support/sample.ts';
import { NOTHING, scenarioText } from './moment.ts';

interface Claim {
  readonly says: string;
  readonly isTrue: boolean;
}

const BUGS = [
  'zookeeper-3911',
  'zookeeper-4646',
  'zookeeper-1154',
  'zookeeper-2872',
  'leader-applies-on-propose',
  'trunc-snapshot-not-fsynced',
  'truncation-keeps-next-larger',
];

/** A leader is lost with or without a write of its own, and comes back after the others have written more or nothing. */
function generateRun(seed: number, mutations: readonly string[]): Session {
  let draws = 0;
  const pick = <T>(...items: readonly T[]): T =>
    items[drawBelow(makeKey(String(seed)), streamOf('faults'), draws++, items.length)]!;
  const stray = [{ alice: pick('set /a stray', 'set /a stray', 'delete /a'), async: true }];
  const script = [
    { until: 'all serving' },
    { bob: 'create /a first' },
    { pick: 'leader', as: 'old' },
    { move: { client: 'alice', to: 'old' } },
    { until: 'alice is connected to old' },
    { wait: '100ms' },
    { cut: 'old > rest' },
    ...(seed % 3 === 0 ? [] : stray),
    { wait: '100ms' },
    { [pick('kill', 'power-loss')]: 'old' },
    { until: 'new leader', within: '30s' },
    { heal: 'all' },
    { wait: '3s' },
    ...Array.from({ length: seed % 3 === 1 ? 0 : pick(1, 2, 4) }, (_, i) => ({ bob: `set /a ${i}` })),
    { wait: '100ms' },
    { start: 'old' },
    { wait: '2s' },
    { bob: 'get /a' },
  ];

  const clients = ['alice', 'bob'].map((name) => ({ name, timeout: '40s' }));
  const text = JSON.stringify({ ensemble: { servers: pick(3, 3, 5) }, clients, script });
  return openSession({ text, file: 'cards.yaml', seed: String(seed), overrides: { mutations } });
}

function treeOn({ cursor: { ensemble } }: Session, node: number): string {
  const { refs } = ensemble.servers.find((server) => server.node === node)!;
  const entries = dumpTree(ensemble.world.parts, refs).filter(({ path }) => !path.startsWith('/zookeeper'));
  return entries.map(({ path, node: { data, mzxid } }) => `${path} ${znodeDataText(data)} ${mzxid}`).join();
}

/** A copy of the session in which the server has loaded its disk after these faults, and has heard from nobody. */
function startAlone(session: Session, node: number, faults: readonly string[] = []): Session {
  const fork = { ...activeBranch(session), ...forkBranchAt(activeBranch(session), cursorEvent(session)) };
  const copy = { ...session, branches: [fork], active: 0, cursor: fork.simulation };
  const { name } = serverView(copy.cursor.ensemble, node);
  for (const verb of [...faults, 'isolate', 'start']) performClick(copy, JSON.stringify({ [verb]: name }), copy.time);
  moveTo(copy, { time: copy.time + 50_000 });

  // The script's `heal` may have let it rejoin since.
  const loaded = activeBranch(copy).eventLog.entries.find(
    (entry) =>
      entry.event > cursorEvent(session) && entry.node === node && entry.notes.some(({ type }) => type === 'recovered'),
  );

  if (loaded !== undefined) moveTo(copy, { event: loaded.event });
  return copy;
}

const treeAfterPowerLoss = (session: Session, node: number): string =>
  treeOn(startAlone(session, node, ['power-loss']), node);

function stoppedCardClaims(session: Session, { stage, live }: Frame): Claim[] {
  const stopped = stage.servers.find(({ role }) => role === 'down' || role === 'off');
  const card = stage.subject?.servers.find(({ node }) => node === stopped?.node)?.znode;
  if (stopped === undefined || !card || live.progress.current?.facts.kind !== 'winner') return [];

  const { world, servers } = startAlone(session, stopped.node).cursor.ensemble;
  const znode = nodeAt(world.parts, servers.find(({ node }) => node === stopped.node)!.refs, card.path);
  const loaded = znode && znodeDataText(znode.data);
  return [{ says: String(card.value), isTrue: card.value === loaded && card.isUncommitted === (loaded !== 'first') }];
}

function cardClaims(session: Session, { stage, cursor }: Frame): Claim[] {
  const { ensemble } = session.cursor;
  const { txns } = activeBranch(session).eventLog.commits;
  return (stage.subject?.servers ?? []).flatMap(({ node, znode: card }) => {
    if (card === null || !stage.servers.some((server) => server.node === node && server.serving)) return [];
    const znode = nodeAt(
      ensemble.world.parts,
      ensemble.servers.find((server) => server.node === node)!.refs,
      card.path,
    );
    if (znode === null) return { says: 'no znode', isTrue: card.value === null };

    const isCommitted = txns.some(({ event, txn }) => event <= cursor.event && txn.zxid === znode.mzxid);
    const isTrue = card.value === znodeDataText(znode.data) && card.isUncommitted !== isCommitted;
    return { says: card.isUncommitted ? 'uncommitted' : 'committed', isTrue };
  });
}

/** The generated runs write nothing while a server rejoins, so the leader's tree is the one to match. */
function rejoinClaims(session: Session, { stage, live }: Frame): Claim[] {
  const facts = live.progress.current?.facts;
  if (facts?.kind !== 'synced') return [];

  const { node, leaderNode } = facts.sync;
  const wanted = treeOn(session, leaderNode);
  const { text } = syncLabel(stage.messages.find(({ sync, from }) => sync?.kind === 'ack' && from === node)!.sync!);
  const hasBugs = activeBranch(session).run.mutations.length > 0;
  const isRepaired = stage.rejoins.some((rejoin) => rejoin.node === node && rejoin.isRepaired);
  return [
    { says: text, isTrue: !text.includes('on my disk') || treeAfterPowerLoss(session, node) === wanted },
    ...(isRepaired ? [{ says: 'repaired', isTrue: treeOn(session, node) === wanted }] : []),
    ...(stage.rejoins.some(({ hasLostCommit }) => hasLostCommit) ? [{ says: 'lost data', isTrue: hasBugs }] : []),
  ];
}

/** Between steps, when no write is on its way. */
function captionClaims(session: Session, { stage, live }: Frame): Claim[] {
  const [says] = /in sync|out of sync/.exec(conditionText(live.condition, 0)) ?? [];
  const areEqual = new Set(stage.servers.map(({ node }) => treeOn(session, node))).size === 1;
  return says === undefined ? [] : [{ says, isTrue: says === 'out of sync' || areEqual }];
}

function listClaims(session: Session, atStep: readonly (typeof cardClaims)[]): (Claim & { readonly event: number })[] {
  const check = (checks: typeof atStep): ReturnType<typeof listClaims> => {
    const frame = frameAt(session, NOTHING);
    return checks.flatMap((each) => each(session, frame)).map((claim) => ({ ...claim, event: frame.cursor.event }));
  };

  extendBranch(session, null, Infinity);
  const end = activeBranch(session).simulation.ensemble.world.now;
  const claims = activeBranch(session).eventLog.live.steps.flatMap(({ event }) => {
    moveTo(session, { event });
    return check(atStep);
  });

  moveTo(session, { time: end + 1_500_000 });
  return [...claims, ...check([cardClaims, captionClaims])];
}

const SEEDS = Array.from({ length: repeats(30, 3) }, (_, i) => i);
const claimsOfRuns = (bugs: readonly string[], seeds = SEEDS): Claim[] =>
  seeds.flatMap((seed) =>
    listClaims(generateRun(seed, bugs), [cardClaims, rejoinClaims]).map((claim) => ({ ...claim, seed, bugs })),
  );
const wordsOf = (claims: readonly Claim[]): string[] => [...new Set(claims.map(({ says }) => says))].toSorted();

test('without bugs, every rejoining ends repaired, on disk, and in sync', () => {
  const claims = claimsOfRuns([]);
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(wordsOf(claims)).toEqual(['committed', 'in sync', 'it’s all on my disk', 'no znode', 'repaired']);
});

test('a stopped server’s card shows what it would load, even if that’s uncommitted', () => {
  const claims = SEEDS.flatMap((seed) => listClaims(generateRun(seed, []), [stoppedCardClaims]));
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(wordsOf(claims)).toEqual(expect.arrayContaining(['first', 'stray']));
});

test('with bugs, the picture claims only what’s true', { tags: ['release'] }, () => {
  // With seed 2, both the old leader and the others have written something.
  const claims = BUGS.flatMap((bug) =>
    claimsOfRuns(
      [bug],
      sampleWhere(SEEDS, (seed) => seed === 2),
    ),
  );
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(wordsOf(claims)).toEqual(
    expect.arrayContaining(['uncommitted', 'out of sync', 'sent before the fsync', 'but my data still differs']),
  );
});

test.for([
  'zookeeper-1549',
  'zookeeper-2355',
  'zookeeper-2845',
  'zookeeper-3104',
  'zookeeper-3701',
  'read-only-serves-uncommitted',
])('the cards and the last caption of bugs/%s are true', (bug) => {
  const claims = listClaims(openSession({ text: scenarioText(`bugs/${bug}`), file: 'bug.yaml' }), [cardClaims]);
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(claims.length).toBeGreaterThan(0);
});
