// Feeds the properties a run that a test writes note by note. Servers are nodes 0 and up; clients come after them.
// Helpers write common sequences of notes.

import type { EventNote } from '../../src/actions/note.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import type { PropertyId, Violation } from '../../src/properties/catalog.ts';
import {
  checkEndOfRun,
  makeDetachedChecker,
  checkDeadlines,
  currentPropertyReports,
  checkNote,
  type CheckOptions,
  type Checker,
} from '../../src/properties/checker.ts';
import type { NoteOf, Txn, NoteOrigin, WorldReader } from '../../src/properties/fact.ts';
import { OPEN_ACL_UNSAFE, type Operation } from '../../src/zookeeper/server/protocol.ts';
import type { CreateTxn, TxnBody } from '../../src/zookeeper/server/tree/txn-body.ts';
import { makeElectionState, type ElectionState } from '../../src/zookeeper/zab/election-state.ts';
import { makeMajority } from '../../src/zookeeper/zab/quorum-verifier.ts';

export interface NotedRun {
  readonly checker: Checker;
  readonly servers: number;
  readonly notes: { readonly note: EventNote; readonly where: NoteOrigin }[];
  at: number;
}

export interface NotedRunOptions extends CheckOptions {
  readonly servers?: number;
  readonly clients?: number;
  readonly reader?: WorldReader;
}

/** Makes a reader of an empty world. `options` replaces single functions. */
export function readerOf(options: Partial<WorldReader>): WorldReader {
  const { spec = makeEnsembleSpec() } = options;
  return {
    spec,
    specOf: () => spec,
    specsServing: () => [spec],
    haveSettingsConflict: () => false,
    hasSmallerBuffer: () => false,
    contextOf: () => {
      throw new Error('scripted notes have no server behind them');
    },
    hasSkewedClock: () => false,
    waitsForConfigFile: () => false,
    voteBackoffUs: () => 0,
    activeFaults: () => ({ network: Infinity, nodes: [], delays: Infinity, drainedAt: Infinity }),
    leak: () => null,
    treeDigest: () => null,
    sessions: () => [],
    ephemeralOwners: () => [],
    ephemeralsOf: () => [],
    nodeAt: () => null,
    ownerOf: () => null,
    misplaced: () => null,
    firstMisplaced: () => null,
    lastLogged: () => Infinity,
    lastDurable: () => Infinity,
    recoverDurable: () => null,
    durableEpoch: () => Infinity,
    election: () => electionOf({}),
    newLeaderAcks: () => [1, 2, 3],
    isStandalone: () => true,
    ...options,
  };
}

export function electionOf(state: Partial<ElectionState>) {
  return { state: { ...makeElectionState(), ...state }, verifier: makeMajority([1, 2, 3]), nextVerifier: null };
}

/** Makes a run whose servers s1, s2 and so on have sids from 1 and are all voters. */
export function makeNotedRun(options: NotedRunOptions = {}): NotedRun {
  const servers = options.servers ?? 3;
  const members = {
    servers: Array.from({ length: servers }, (_, node) => ({ sid: node + 1, node, isVoter: true })),
    clients: Array.from({ length: options.clients ?? 2 }, (_, i) => ({ name: `c${i + 1}`, node: servers + i })),
  };

  const checker = makeDetachedChecker(members, options);
  checker.state.ghost.reader = options.reader ?? null;
  return { checker, servers, notes: [], at: 0 };
}

/** Reports notes of a node. Each is a separate event, one millisecond after the previous one. */
export function say(run: NotedRun, node: number, ...notes: readonly EventNote[]): void {
  for (const note of notes) {
    run.at += 1000;
    const where: NoteOrigin = { event: run.notes.length + 1, at: run.at, node };
    run.notes.push({ note, where });
    checkDeadlines(run.checker, where);
    checkNote(run.checker, note, where);
  }
}

export function violationOf(run: NotedRun, id: PropertyId): Violation | null {
  return run.checker.violations.find(({ property }) => property === id) ?? null;
}

/** Returns 'held', 'not-exercised', or the kind of violation. */
export function verdictOf(run: NotedRun, id: PropertyId): string {
  const found = currentPropertyReports(run.checker).find((each) => each.id === id);
  return found?.violation?.kind ?? found?.status ?? 'absent';
}

export function endRun(run: NotedRun, afterUs = 0): void {
  run.at += afterUs;
  checkEndOfRun(run.checker, { event: run.notes.length + 1, at: run.at, node: -1 });
}

export const z = makeZxid;

/** Returns the digest that a transaction carries for the tree after it. */
export const foretold = (zxid: number): string => `after ${zxid}`;

export function makeTxn(
  zxid: number,
  options: { readonly session?: string; readonly cxid?: number; readonly body?: TxnBody } = {},
): Txn {
  const body: TxnBody = options.body ?? { type: 'setData', path: '/a', data: null, version: 1 };
  return {
    type: 'txn',
    zxid,
    session: options.session ?? 'S',
    cxid: options.cxid ?? zxid % 0x1_0000_0000,
    timeMs: 0,
    body,
    digest: foretold(zxid),
    bytes: 10,
  };
}

export const createTxnBody = (path: string, ephemeral = false): CreateTxn => ({
  type: 'create',
  path,
  data: null,
  acl: OPEN_ACL_UNSAFE,
  ephemeral,
  parentCVersion: 1,
});

export function boot(run: NotedRun, ...nodes: readonly number[]): void {
  for (const node of nodes) say(run, node, { type: 'node-up' }, recovered(-1, 0));
}

export function recovered(snapshot: number, lastProcessedZxid: number, replayed = 0): NoteOf<'recovered'> {
  return { type: 'recovered', snapshot, lastProcessedZxid, replayed, skippedSnapshots: 0 };
}

/** Reports the notes of a server that becomes the established leader of `epoch` and starts to serve. */
export function establish(run: NotedRun, node: number, epoch: number, history = 0): void {
  say(
    run,
    node,
    { type: 'state', state: 'LEADING', epoch: epoch - 1 },
    { type: 'current-epoch', epoch },
    { type: 'established', epoch, history },
    { type: 'serving', serving: true },
    { type: 'zab-state', zabState: 'BROADCAST' },
  );
}

export function join(run: NotedRun, node: number, epoch: number): void {
  say(
    run,
    node,
    { type: 'state', state: 'FOLLOWING', epoch: epoch - 1 },
    { type: 'current-epoch', epoch },
    { type: 'learner-acked-newleader', epoch, mode: 'DIFF' },
    { type: 'serving', serving: true },
    { type: 'zab-state', zabState: 'BROADCAST' },
  );
}

/** Reports that node 0 leads epoch 1 and the others follow. */
export function startEnsemble(run: NotedRun): void {
  const nodes = Array.from({ length: run.servers }, (_, node) => node);
  boot(run, ...nodes);
  establish(run, 0, 1);
  for (const node of nodes.slice(1)) join(run, node, 1);
}

export const broadcast = (txn: Txn): EventNote => ({ type: 'broadcast', zxid: txn.zxid, txn });
export const logged = (txn: Txn): EventNote => ({ type: 'logged', zxid: txn.zxid, txn });
export const committed = (txn: Txn): EventNote => ({ type: 'committed', zxid: txn.zxid, acks: [] });
export const digest = (zxid: number, text: string): EventNote => ({
  type: 'digest',
  zxid,
  digest: text,
  expected: text,
});

export function delivered(txn: Txn, via: NoteOf<'delivered'>['via'] = 'commit'): EventNote {
  return { type: 'delivered', zxid: txn.zxid, txn, via };
}

/** Reports a write that the leader broadcasts, and that all servers log, commit and apply. */
export function write(run: NotedRun, leader: number, txn: Txn, others: readonly number[]): void {
  say(run, leader, broadcast(txn), logged(txn));
  for (const node of others) say(run, node, logged(txn));
  say(run, leader, committed(txn), delivered(txn));
  for (const node of others) say(run, node, delivered(txn));
}

const getData: Operation = { op: 'getData', path: '/a', watch: false };

export function replied(zxid: number, options: Partial<NoteOf<'replied'>> = {}): EventNote {
  return {
    type: 'replied',
    session: 'S',
    xid: 1,
    zxid,
    txnZxid: -1,
    operation: getData,
    error: 'OK',
    result: null,
    ...options,
  };
}

export function returned(zxid: number, options: Partial<NoteOf<'client-returned'>> = {}): EventNote {
  return {
    type: 'client-returned',
    call: 1,
    xid: 1,
    operation: getData,
    error: 'OK',
    result: null,
    zxid,
    session: 'S',
    server: 0,
    ...options,
  };
}

/** Reports that the client is connected to a server and holds `session`. */
export function connect(
  run: NotedRun,
  client: number,
  server: number,
  how: 'created' | 'reattached' = 'created',
  session = 'S',
): void {
  say(
    run,
    client,
    { type: 'client-session', session, timeoutMs: 1000, how },
    { type: 'client-state', state: 'CONNECTED', session, server, why: 'established' },
  );
}

export function violatedOperands(run: NotedRun, id: PropertyId): unknown {
  return violationOf(run, id)?.operands ?? null;
}
