// What "Conditions" in docs/scenario-format.md says, as code. It uses nothing from src/simulation/conditions, and no
// selectors of src/actions.

import { notesOf } from '../../../src/actions/note.ts';
import { utf8OfBytes } from '../../../src/base/bytes.ts';
import { peek } from '../../../src/base/parts.ts';
import { kindOf } from '../../../src/base/step.ts';
import type { ServerHandle } from '../../../src/ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../../src/ensemble/health.ts';
import { currentServers, logView, processStatus } from '../../../src/ensemble/views.ts';
import { packetsInFlight } from '../../../src/kernel/network-faults.ts';
import type { Condition } from '../../../src/scenario/condition.ts';
import { hasSession } from '../../../src/zookeeper/server/session-table.ts';
import { childrenOf, nodeAt } from '../../../src/zookeeper/server/tree/data-tree.ts';
import { SYNC } from '../../../src/zookeeper/zab/thread-kinds.ts';
import type { Witness } from './witness.ts';

/** Null is unreadable. */
type Answer = boolean | null;
type Oracle = (w: Witness) => Answer;
type Servers = (w: Witness) => ServerHandle[];
type ServerTest<T = boolean> = (w: Witness, server: ServerHandle) => T;

const zxid = (epoch: number, counter: number) => epoch * 2 ** 32 + counter;
const partsOf = (w: Witness) => w.ensemble.world.parts;
const peer = (w: Witness, s: ServerHandle) => peek(partsOf(w), s.refs.peer);
const database = (w: Witness, s: ServerHandle) => peek(partsOf(w), s.refs.database);
const znode = (w: Witness, s: ServerHandle, path: string) => nodeAt(partsOf(w), s.refs, path);
const children = (w: Witness, s: ServerHandle, path: string) => childrenOf(partsOf(w), s.refs, path) ?? [];
const dataOfK: ServerTest<string> = (w, s) => utf8OfBytes(znode(w, s, '/k')!.data!);
const log = (w: Witness, s: ServerHandle) => logView(w.ensemble, s.node);

const isUp: ServerTest = (w, s) => processStatus(w.ensemble.world, s.node) === 'up';
const isDown = (w: Witness, node: number) => ['down', 'off'].includes(processStatus(w.ensemble.world, node));
const isLoaded: ServerTest = (w, s) => isUp(w, s) && database(w, s).initialized;
const hasEpochs: ServerTest = (w, s) => isUp(w, s) && peer(w, s).acceptedEpoch >= 0 && peer(w, s).currentEpoch >= 0;
const hasOpened: ServerTest = (w, s) => w.process(s.node).isServing;
const isServing: ServerTest = (w, s) => hasOpened(w, s) && !w.process(s.node).isPaused;
const isLeading: ServerTest = (w, s) => isUp(w, s) && peer(w, s).state === 'LEADING';

const all: Servers = (w) => currentServers(w.ensemble);
const s1: Servers = (w) => w.ensemble.servers.slice(0, 1);
const s3: Servers = (w) => w.ensemble.servers.slice(2, 3);
const those = (w: Witness, test: ServerTest) => all(w).filter((s) => test(w, s));
const established: Servers = (w) => those(w, isLeading).filter((s) => hasOpened(w, s));

const leader: Servers = (w) => {
  const candidates = established(w).length > 0 ? established(w) : those(w, isLeading);
  return candidates.toSorted((a, b) => peer(w, b).currentEpoch - peer(w, a).currentEpoch).slice(0, 1);
};

/** The server that a fact without `on` reads. */
const freshest: Servers = (w) => {
  const historyAt = (s: ServerHandle) => w.histories.get(database(w, s).lastProcessedZxid)!;
  const clean = those(w, isLoaded).filter((s) => historyAt(s).every((txn, i) => txn === w.committed[i]));
  const [best] = clean.toSorted((a, b) => database(w, b).lastProcessedZxid - database(w, a).lastProcessedZxid);
  if (best === undefined) return [];

  return historyAt(best).length === w.committed.length || findWorkingQuorum(w.ensemble) !== null ? [best] : [];
};

function onEach(servers: Servers, test: ServerTest, isReadable: ServerTest = () => true): Oracle {
  return (w) => {
    const answers = servers(w).map((s) => (isReadable(w, s) ? test(w, s) : null));
    if (answers.includes(false)) return false;
    return answers.length === 0 || answers.includes(null) ? null : true;
  };
}

const inTree = (servers: Servers, test: ServerTest) => onEach(servers, test, isLoaded);

function not(oracle: Oracle): Oracle {
  return (w) => (oracle(w) === null ? null : !oracle(w));
}

const nodeOf = (w: Witness, name: string) => w.ensemble.clients.find((each) => each.name === name)!.node;
const client = (w: Witness, name: string) => w.process(nodeOf(w, name));
const isConnected = (w: Witness, name: string) => client(w, name).connection?.state === 'CONNECTED';
const expiries = (w: Witness, name: string) =>
  [...w.ends].filter(([session, end]) => end === 'expired' && w.owners.get(session) === nodeOf(w, name)).length;
const isOwner = (w: Witness, s: ServerHandle, path: string, name: string) =>
  znode(w, s, path) !== null && znode(w, s, path)!.ephemeralOwner === client(w, name).connection?.session;

const isFree: ServerTest = (w, s) => children(w, s, '/lock').length === 0;
const hasE: ServerTest = (w, s) => znode(w, s, '/e') !== null;
const knowsAdmin: ServerTest = (w, s) =>
  hasSession(partsOf(w), s.refs.sessions, client(w, 'admin').connection?.session ?? '');
const adminHolds: ServerTest = (w, s) => {
  const [first] = children(w, s, '/lock').toSorted((a, b) => Number(a.slice(-10)) - Number(b.slice(-10)));
  return isOwner(w, s, `/lock/${first}`, 'admin') && client(w, 'admin').locking.size === 0;
};

/** A znode's zxids stand for its content. */
function describeTree(w: Witness, s: ServerHandle): string {
  const paths = ['/k', '/e', '/lock', ...children(w, s, '/lock').map((name) => `/lock/${name}`)].toSorted();
  const znodes = paths.map((path) => znode(w, s, path));
  return [znode(w, s, '/')?.pzxid, ...znodes.map((each) => each && `${each.mzxid} ${each.pzxid}`)].join();
}

const hasSameTrees: Oracle = (w) => {
  const loaded = those(w, isLoaded);
  if (new Set(loaded.map((s) => describeTree(w, s))).size > 1) return false;
  return loaded.length === all(w).length ? true : null;
};

const notesBy = (w: Witness, servers: Servers) =>
  servers(w).some(({ node }) => node === w.ensemble.world.record.node) ? notesOf(w.ensemble.world.record) : [];

/** A new kind of condition needs an entry here. `new leader` is asked as if the last fault had come in epoch 1. */
export const ORACLES: Readonly<Record<Condition['is'], Readonly<Record<string, Oracle>>>> = {
  'leader-elected': {
    'leader elected': (w) => established(w).length > 0,
    'no leader': (w) => established(w).length === 0,
  },
  'new-leader': { 'new leader': (w) => established(w).some((s) => peer(w, s).currentEpoch > 1) },
  same: {
    'leader is s3': (w) => leader(w).some(({ name }) => name === 's3'),
    'leader is not s3': (w) => leader(w).some(({ name }) => name !== 's3'),
  },
  state: {
    's3 is LEADING': onEach(s3, isLeading),
    'all is not down': onEach(all, (w, s) => !isDown(w, s.node)),
    'all is not paused': onEach(all, (w, s) => !w.process(s.node).isPaused),
    'app1 is not connected': (w) => !isConnected(w, 'app1'),
  },
  serving: { 'all serving': onEach(all, isServing), 's3 not serving': not(onEach(s3, isServing)) },
  'at-least': {
    '2 of all serving': (w) => those(w, isServing).length >= 2,
    'exactly 1 of all are LEADING': (w) => those(w, isLeading).length === 1,
    'at most 1 of app are connected': (w) => !isConnected(w, 'app1') || !isConnected(w, 'app2'),
  },
  zxid: {
    's1 has applied 1.9': inTree(s1, (w, s) => database(w, s).lastProcessedZxid >= zxid(1, 9)),
    's3 has logged 1.9': onEach(s3, (w, s) => log(w, s).some((each) => each.zxid >= zxid(1, 9))),
    's3 has synced 1.9': onEach(s3, (w, s) => log(w, s).some((each) => each.synced && each.zxid >= zxid(1, 9))),
  },
  'in-log': { '1.9 not in log of s3': onEach(s3, (w, s) => log(w, s).every((each) => each.zxid !== zxid(1, 9))) },
  epoch: {
    'all has currentEpoch 1': onEach(all, (w, s) => peer(w, s).currentEpoch === 1, hasEpochs),
    's1 has acceptedEpoch 1': onEach(s1, (w, s) => peer(w, s).acceptedEpoch === 1, hasEpochs),
  },
  metric: { 's1 has ephemerals_count above 0': onEach(s1, (w, s) => hasE(w, s) || !isFree(w, s), hasOpened) },
  node: {
    '/e exists on all': inTree(all, hasE),
    '/lock/* missing on leader': inTree(leader, isFree),
    '/k = x on s1': inTree(s1, (w, s) => znode(w, s, '/k') !== null && dataOfK(w, s) === 'x'),
  },
  fact: {
    'nobody holds /lock': inTree(freshest, isFree),
    'nobody holds /lock on s3': inTree(s3, isFree),
    'admin holds /lock': inTree(freshest, adminHolds),
    'owner of /e is admin': inTree(freshest, (w, s) => isOwner(w, s, '/e', 'admin')),
    '/e is ephemeral': inTree(freshest, hasE),
    '/k has version 1': inTree(freshest, (w, s) => znode(w, s, '/k')?.version === 1),
    '/lock has 1 children': inTree(freshest, (w, s) => children(w, s, '/lock').length === 1),
    '/ has child e': inTree(freshest, hasE),
    '/k != x on all': inTree(all, (w, s) => znode(w, s, '/k') !== null && dataOfK(w, s) !== 'x'),
  },
  not: { 'not /e exists on all': not(inTree(all, hasE)), 'not admin holds /lock': not(inTree(freshest, adminHolds)) },
  'same-tree': { 'same tree on all': hasSameTrees },
  client: { 'app are connected': (w) => isConnected(w, 'app1') && isConnected(w, 'app2') },
  'connected-to': {
    'app1 is connected to s1': (w) => isConnected(w, 'app1') && client(w, 'app1').connection!.server === s1(w)[0]!.node,
  },
  received: {
    'app2 received no events': (w) => client(w, 'app2').events.length === 0,
    'app2 received NodeCreated /lock/* exactly 1 times': (w) =>
      client(w, 'app2').events.filter(({ event, path }) => event === 'NodeCreated' && path.startsWith('/lock/'))
        .length === 1,
  },
  reports: { 'reporter reports reads above 1': (w) => Number(client(w, 'reporter').report.get('reads')) > 1 },
  session: { 'session of admin known on all': inTree(all, knowsAdmin) },
  expired: {
    'session of app2 not expired': (w) => expiries(w, 'app2') === 0,
    'app has expired above 0': (w) => expiries(w, 'app1') + expiries(w, 'app2') > 0,
  },
  noted: {
    's3 noted committed zxid=1.5': (w) =>
      notesBy(w, s3).some((note) => note.type === 'committed' && note.zxid === zxid(1, 5)),
  },
  did: {
    's3 SyncThread did append txn(1.2)': (w) => {
      const { node, effect, thread } = w.ensemble.world.record;
      return (
        node === s3(w)[0]!.node &&
        effect?.type === 'append' &&
        effect.record.zxid === zxid(1, 2) &&
        kindOf(thread) === SYNC
      );
    },
  },
  'new-owner': {
    'owner of /e changes': (w) =>
      notesBy(w, leader).some(
        (note) =>
          note.type === 'delivered' && note.via === 'commit' && znode(w, leader(w)[0]!, '/e')?.czxid === note.zxid,
      ),
  },
  'in-flight': {
    'PROPOSAL from s3 to s1 in flight': (w) =>
      packetsInFlight(w.ensemble.world).some(
        ({ packet, from, to }) => packet.type === 'PROPOSAL' && from === s3(w)[0]!.node && to === s1(w)[0]!.node,
      ),
  },
};
