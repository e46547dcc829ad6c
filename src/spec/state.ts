/**
 * State of the Zab specification: what each server has on disk, and what has been said in each epoch. There are no
 * threads, queues, or files.
 *
 * Each transaction is proposed after exactly one other, so all histories form a tree, and the zxid of its last
 * transaction names a whole history.
 */

import { assert } from '../base/assert.ts';
import { counterOf, epochOf, type Zxid } from '../base/zxid.ts';
import type { QuorumVerifier } from '../zookeeper/zab/quorum-verifier.ts';
import { formsQuorum } from './quorum.ts';

/** Stands for a server, an epoch, or a history that isn't known yet. */
export const NONE = -1;

/** The voters. `version` is the zxid of the reconfiguration that named them, or 0 for the first ones. */
export interface Config {
  readonly version: Zxid;
  readonly verifier: QuorumVerifier;
}

export interface ServerIdentity {
  readonly name: string;
  readonly sid: number;
  readonly isObserver: boolean;
}

export interface Server {
  readonly name: string;
  readonly sid: number;
  /** An observer promises nothing, so the rules ignore its history and its currentEpoch. */
  isObserver: boolean;
  /** The last epoch that the server accepted (f.p in the Zab paper). Stored on disk. */
  acceptedEpoch: number;
  /** The epoch of the last leader it synchronized with (f.a in the Zab paper). Stored on disk. */
  currentEpoch: number;
  /** The last zxid of the server's history (h_f in the Zab paper). Stored on disk. */
  history: Zxid;
  /** History that the data tree reflects. It may run ahead of the commits while the server isn't serving. */
  applied: Zxid;
  isServing: boolean;
  /** The configuration that this server would use if it led a new epoch. */
  config: Config;
  /** As a prospective leader: the lowest acceptedEpoch that each server has reported to it. */
  readonly reported: number[];
}

/** One server's part in one epoch. */
export interface Member {
  /**
   * The leader that got this server's ACKEPOCH. The next fields hold the server's currentEpoch and history at that
   * moment.
   */
  promisedTo: number;
  promisedEpoch: number;
  promisedHistory: Zxid;
  /** History that the leader is sending to this server. NONE outside of synchronization. */
  syncingTo: Zxid;
  /** This server's latest ack that the leader may count. NONE until it has acked NEWLEADER. */
  acked: Zxid;
  /** Whether the leader has told this server to serve clients. */
  isAdmitted: boolean;
}

export interface Epoch {
  /** Whether a prospective leader has proposed this epoch. Several may. */
  isProposed: boolean;
  leader: number;
  /** The paper's I_e: the history that the epoch starts from. */
  initial: Zxid;
  proposed: Zxid;
  /** Last zxid committed in this epoch; NONE until the leader is established. */
  committed: Zxid;
  /** Whether the leader has become the primary, which turns requests into transactions. */
  isReady: boolean;
  /** The configuration whose quorums count, and the one that the leader has proposed to replace it. */
  config: Config;
  nextConfig: Config | null;
  readonly members: Member[];
}

/** Servers are numbered by their position in `servers`. */
export interface Zab {
  readonly servers: Server[];
  /** Indexed by epoch number, with gaps. */
  readonly epochs: (Epoch | undefined)[];
  readonly firstConfig: Config;
  /** Versions of the configurations proposed after the initial one. `committedConfigs` lists those that were committed. */
  proposedConfigs: readonly Zxid[];
  committedConfigs: readonly Zxid[];
}

export function makeZab(servers: readonly ServerIdentity[], verifier: QuorumVerifier): Zab {
  const zab: Zab = {
    servers: [],
    epochs: [],
    firstConfig: { version: 0, verifier },
    proposedConfigs: [],
    committedConfigs: [],
  };
  for (const server of servers) addServer(zab, server);
  return zab;
}

/** Adds a server with an empty disk. It votes only if a configuration says so. */
export function addServer(zab: Zab, { name, sid, isObserver }: ServerIdentity): void {
  const reported = zab.servers.map(() => NONE);
  const config = zab.firstConfig;
  zab.servers.push({
    name,
    sid,
    isObserver,
    acceptedEpoch: 0,
    currentEpoch: 0,
    history: 0,
    applied: 0,
    isServing: false,
    config,
    reported,
  });

  for (const server of zab.servers) server.reported.push(NONE);
  for (const epoch of zab.epochs) epoch?.members.push(makeMember());
}

/** Returns the state of the epoch with this number, which is blank if the epoch hasn't been used yet. */
export function epochAt(zab: Zab, number: number): Epoch {
  return (zab.epochs[number] ??= {
    isProposed: false,
    leader: NONE,
    initial: NONE,
    proposed: NONE,
    committed: NONE,
    isReady: false,
    config: zab.firstConfig,
    nextConfig: null,
    members: zab.servers.map(makeMember),
  });
}

function makeMember(): Member {
  return { promisedTo: NONE, promisedEpoch: 0, promisedHistory: 0, syncingTo: NONE, acked: NONE, isAdmitted: false };
}

export function copyZab(zab: Zab): Zab {
  return {
    ...zab,
    servers: zab.servers.map((server) => ({ ...server, reported: server.reported.slice() })),
    epochs: zab.epochs.map((epoch) => epoch && { ...epoch, members: epoch.members.map((member) => ({ ...member })) }),
  };
}

/** Returns the history without its last transaction, or NONE if nobody proposed that transaction. */
export function parentOf(zab: Zab, history: Zxid): Zxid {
  const epoch = history > 0 ? zab.epochs[epochOf(history)] : undefined;
  if (epoch === undefined || counterOf(history) === 0 || history > epoch.proposed) return NONE;
  return counterOf(history) === 1 ? epoch.initial : history - 1;
}

/** Returns the longest history that both begin with. */
export function commonPrefix(zab: Zab, a: Zxid, b: Zxid): Zxid {
  let [shorter, longer] = a < b ? [a, b] : [b, a];
  while (shorter !== NONE && epochOf(shorter) !== epochOf(longer)) {
    const initial = zab.epochs[epochOf(longer)]?.initial ?? NONE;
    if (initial >= longer) return NONE;
    longer = Math.max(shorter, initial);
    shorter = Math.min(shorter, initial);
  }
  return shorter;
}

export function isPrefix(zab: Zab, prefix: Zxid, history: Zxid): boolean {
  return prefix !== NONE && prefix <= history && commonPrefix(zab, prefix, history) === prefix;
}

/** Returns the transactions that `history` has after its prefix, in order. */
export function transactionsOf(zab: Zab, history: Zxid, prefix: Zxid = 0): Zxid[] {
  const zxids: Zxid[] = [];
  for (let zxid = history; zxid > prefix && zxid < (zxids.at(-1) ?? Infinity); zxid = parentOf(zab, zxid)) {
    zxids.push(zxid);
  }
  return zxids.reverse();
}

export function isCommitted(zab: Zab, history: Zxid): boolean {
  return (
    history === 0 ||
    zab.epochs.findLast((epoch) => epoch !== undefined && isPrefix(zab, history, epoch.committed)) !== undefined
  );
}

/** Returns the last reconfiguration in a history, or 0 if there is none. */
export function lastConfigIn(zab: Zab, history: Zxid): Zxid {
  return zab.proposedConfigs.reduce(
    (last, version) => (version > last && isPrefix(zab, version, history) ? version : last),
    0,
  );
}

/** Returns the servers whose entries pass the test. */
export function serversWhere<T>(zab: Zab, byServer: readonly T[], test: (entry: T) => boolean): Server[] {
  return zab.servers.filter((_, server) => test(at(byServer, server)));
}

export function isQuorumOf({ verifier }: Config, servers: readonly Server[]): boolean {
  const sids = servers.map(({ sid }) => sid);
  return formsQuorum(verifier, sids);
}

export function at<T>(entries: readonly (T | undefined)[], index: number): T {
  const entry = entries[index];
  assert(entry !== undefined, 'a step names a server or an epoch that exists');
  return entry;
}
