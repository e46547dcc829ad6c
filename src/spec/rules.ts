/**
 * Zab as rules, after Junqueira, Reed, and Serafini (DSN 2011). A rule may fire whenever all of its conditions hold. A
 * lost message or a crash is just a rule that never fires, and any server may try to lead, so there's no election.
 *
 * The rules depart from the paper in three ways, as ZooKeeper does:
 *
 * 1. The leader doesn't fetch the most recent history. It must already have it.
 * 2. Step f.2.1 isn't atomic. It's split into `truncate`, `accept`, `adoptEpoch`, and `ackNewLeader`.
 * 3. A server that isn't serving may apply uncommitted transactions.
 */

import { epochOf, makeZxid } from '../base/zxid.ts';
import type { Rule, Scope } from './rule.ts';
import {
  at,
  commonPrefix,
  isCommitted,
  isPrefix,
  isQuorumOf,
  lastConfigIn,
  NONE,
  parentOf,
  serversWhere,
} from './state.ts';
import type { Member, Server } from './state.ts';

export const DISCOVERY = {
  reportEpoch: {
    title: 'A follower reports its acceptedEpoch',
    paper: ['f.1.1'],
    message: ['FOLLOWERINFO', 'CEPOCH'],
    parameters: ['peer', 'epoch'],
    conditions: { 'it reports the epoch on its disk': ({ me, epoch }) => epoch === me.acceptedEpoch },
    effect: ({ zab, server, peer, epoch }) => {
      const { reported } = at(zab.servers, peer);
      if (reported[server] === NONE) reported[server] = epoch;
    },
  },
  proposeEpoch: {
    title: 'A prospective leader proposes an epoch',
    paper: ['l.1.1'],
    message: ['LEADERINFO', 'NEWEPOCH'],
    parameters: ['epoch'],
    conditions: { 'a quorum has reported lower epochs': (scope) => isQuorumOf(scope.me.config, reportedLower(scope)) },
    effect: ({ e }) => void (e.isProposed = true),
  },
  acceptEpoch: {
    title: 'A server saves the new acceptedEpoch',
    paper: ['f.1.2'],
    parameters: ['epoch'],
    conditions: {
      'someone proposed the epoch': ({ e }) => e.isProposed,
      'the epoch is higher than its acceptedEpoch': ({ me, epoch }) => epoch > me.acceptedEpoch,
    },
    effect: ({ me, epoch }) => {
      me.acceptedEpoch = epoch;
      me.reported.fill(NONE);
    },
  },
  promise: {
    title: 'A server promises to ignore earlier leaders',
    paper: ['f.1.2'],
    message: ['ACKEPOCH', 'ACK-E'],
    parameters: ['peer', 'epoch', 'zxid'],
    conditions: {
      'the epoch is on its disk': ({ me, epoch }) => me.acceptedEpoch === epoch,
      'it promises each epoch only once': ({ mine }) => mine.promisedTo === NONE,
      'it reports its whole history': ({ zab, me, zxid }) => isPrefix(zab, me.history, zxid),
    },
    effect: ({ me, mine, peer, zxid }) => {
      mine.promisedTo = peer;
      mine.promisedEpoch = me.currentEpoch;
      mine.promisedHistory = Math.min(me.history, zxid);
    },
  },
  chooseHistory: {
    title: "The leader makes its own history the epoch's initial history",
    paper: ['l.1.2'],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it has promised the epoch to itself': ({ me, mine, server, epoch }) =>
        mine.promisedTo === server && me.acceptedEpoch === epoch,
      'it chooses only once': ({ e, server }) => e.leader !== server,
      'the history is the one on its disk': ({ me, zxid }) => zxid === me.history,
      'a quorum has promised, and none of them is more recent': (scope) =>
        isQuorumOf(scope.me.config, promisedAndNotAhead(scope)),
    },
    effect: ({ me, e, mine, server, zxid }) => {
      e.leader = server;
      e.config = me.config;
      e.initial = e.proposed = mine.syncingTo = zxid;
    },
  },
} satisfies Record<string, Rule>;

export const SYNCHRONIZATION = {
  sendHistory: {
    title: 'The leader sends a follower its history',
    paper: ['l.2.1', 'l.3.3'],
    message: ['NEWLEADER', 'NEWLEADER'],
    parameters: ['peer', 'epoch'],
    conditions: { 'it leads the epoch': ({ e, server }) => e.leader === server },
    effect: ({ e, peer }) => {
      const follower = at(e.members, peer);
      follower.syncingTo = e.committed === NONE ? e.initial : e.committed;
      // The follower may now drop uncommitted proposals, so its acks of them no longer count.
      follower.acked = Math.min(follower.acked, follower.syncingTo);
    },
  },
  truncate: {
    title: 'A follower drops the end of its history',
    paper: ['f.2.1'],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it is synchronizing with its latest leader': isSyncing,
      'it only removes from the end': ({ zab, me, zxid }) => zxid !== me.history && isPrefix(zab, zxid, me.history),
      "it keeps what it shares with the leader's history": ({ zab, me, mine, zxid }) =>
        commonPrefix(zab, me.history, mine.syncingTo) <= zxid,
    },
    effect: ({ me, zxid }) => void (me.history = zxid),
  },
  adoptEpoch: {
    title: 'A server saves the new currentEpoch',
    paper: ['f.2.1'],
    parameters: ['epoch'],
    conditions: {
      'it is synchronizing with its latest leader': isSyncing,
      "the leader's history is already on its disk": hasLeadersHistory,
      'its history has nothing that the leader lacks': ({ zab, me, e }) => isPrefix(zab, me.history, e.proposed),
    },
    effect: ({ me, epoch }) => void (me.currentEpoch = epoch),
  },
  ackNewLeader: {
    title: 'A server acks NEWLEADER',
    paper: ['f.2.1'],
    message: ['ACK', 'ACK-LD'],
    parameters: ['epoch'],
    conditions: {
      'it is synchronizing with its latest leader': isSyncing,
      'currentEpoch is on its disk': ({ me, epoch }) => me.currentEpoch === epoch,
      "the leader's history is on its disk": hasLeadersHistory,
    },
    effect: ({ mine }) => {
      mine.acked = mine.syncingTo;
      mine.syncingTo = NONE;
    },
  },
  establish: {
    title: 'The leader commits the initial history',
    paper: ['l.2.2'],
    parameters: ['epoch'],
    conditions: {
      'it leads the epoch and is not established yet': ({ e, server }) => e.leader === server && e.committed === NONE,
      'a quorum has acked NEWLEADER': (scope) => isQuorumOf(scope.e.config, ackedThrough(scope, 0)),
      'it has taken over any reconfiguration in that history': ({ zab, e }) =>
        lastConfigIn(zab, e.initial) <= e.config.version,
    },
    effect: ({ e }) => void (e.committed = e.initial),
  },
} satisfies Record<string, Rule>;

export const BROADCAST = {
  ready: {
    title: 'The leader becomes the primary',
    paper: ['f.3.1'],
    parameters: ['epoch'],
    conditions: {
      'it is the established leader': isEstablished,
      'it has applied the initial history': ({ zab, me, e }) => isPrefix(zab, e.initial, me.applied),
    },
    effect: ({ e, mine }) => void (e.isReady = mine.isAdmitted = true),
  },
  propose: {
    title: 'The leader proposes a transaction',
    paper: ['l.3.1'],
    message: ['PROPOSAL', 'PROPOSE'],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it is the established leader, and the primary': (scope) => isEstablished(scope) && scope.e.isReady,
      'the zxid is the next one of its epoch': ({ e, epoch, zxid }) =>
        epochOf(zxid) === epoch && zxid === Math.max(e.proposed, makeZxid(epoch, 0)) + 1,
    },
    effect: ({ e, zxid }) => void (e.proposed = zxid),
  },
  accept: {
    title: 'A server saves a transaction',
    paper: ['f.3.2'],
    parameters: ['zxid'],
    conditions: {
      'the transaction is the next one after its history': ({ zab, me, zxid }) => parentOf(zab, zxid) === me.history,
      'it comes from the current leader or a later one that it accepted': ({ zab, me, zxid }) =>
        zab.epochs
          .slice(me.currentEpoch, me.acceptedEpoch + 1)
          .some((e) => e !== undefined && isPrefix(zab, zxid, e.proposed)),
    },
    effect: ({ me, zxid }) => void (me.history = zxid),
  },
  ack: {
    title: 'A server acks a proposal',
    paper: [],
    message: ['ACK', 'ACK'],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it has not accepted a later epoch': ({ me, epoch }) => me.acceptedEpoch === epoch,
      'it has acked NEWLEADER': ({ mine }) => mine.acked !== NONE && mine.syncingTo === NONE,
      'the proposal is on its disk': ({ zab, me, zxid }) => isPrefix(zab, zxid, me.history),
    },
    effect: ({ mine, zxid }) => void (mine.acked = Math.max(mine.acked, zxid)),
  },
  commit: {
    title: 'The leader commits a proposal',
    paper: ['l.3.2'],
    message: ['COMMIT', 'COMMIT'],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it is the established leader': isEstablished,
      'all earlier proposals are committed': ({ zab, e, epoch, zxid }) =>
        epochOf(zxid) === epoch && parentOf(zab, zxid) === e.committed,
      // For a reconfiguration, `commitConfig` has counted the acks already.
      'a quorum has acked the proposal': (scope) =>
        scope.zxid === scope.e.config.version || isQuorumOf(scope.e.config, ackedThrough(scope, scope.zxid)),
      'any reconfiguration up to it is committed': ({ e, zxid }) =>
        e.nextConfig === null || zxid < e.nextConfig.version,
    },
    effect: ({ e, zxid }) => void (e.committed = zxid),
  },
} satisfies Record<string, Rule>;

export const DELIVERY = {
  admit: {
    title: 'The leader tells a follower that it is up to date',
    paper: ['l.2.2', 'l.3.4'],
    message: ['UPTODATE', 'COMMIT-LD'],
    parameters: ['peer', 'epoch'],
    conditions: {
      'it is the established leader': isEstablished,
      'the follower has acked NEWLEADER, unless it only observes': ({ zab, e, peer }) =>
        at(zab.servers, peer).isObserver || at(e.members, peer).acked !== NONE,
    },
    effect: ({ e, peer }) => void (at(e.members, peer).isAdmitted = true),
  },
  load: {
    title: 'A server replaces its data tree from its disk or a snapshot',
    paper: [],
    parameters: ['zxid'],
    conditions: { 'it is not serving': ({ me }) => !me.isServing },
    effect: ({ me, zxid }) => void (me.applied = zxid),
  },
  serve: {
    title: 'A server starts serving clients',
    paper: ['f.2.2'],
    parameters: ['epoch'],
    conditions: {
      'the leader has admitted it': ({ mine }) => mine.isAdmitted,
      'it has applied the initial history, unless it only observes': ({ zab, me, e }) =>
        me.isObserver || isPrefix(zab, e.initial, me.applied),
      'it has applied only committed transactions': ({ zab, me }) => isCommitted(zab, me.applied),
    },
    effect: ({ me }) => void (me.isServing = true),
  },
  deliver: {
    title: 'A server applies a transaction',
    paper: ['f.3.3'],
    parameters: ['zxid'],
    conditions: {
      'the transaction is the next one after those it applied': ({ zab, me, zxid }) =>
        parentOf(zab, zxid) === me.applied,
      'the transaction is committed, or the server is not serving': ({ zab, me, zxid }) =>
        !me.isServing || isCommitted(zab, zxid),
    },
    effect: ({ me, zxid }) => void (me.applied = zxid),
  },
  stop: {
    title: 'A server stops serving clients',
    paper: [],
    parameters: [],
    conditions: {},
    effect: ({ me }) => void (me.isServing = false),
  },
} satisfies Record<string, Rule>;

function isSyncing({ me, mine, epoch }: Scope): boolean {
  return me.acceptedEpoch === epoch && mine.syncingTo !== NONE;
}

function hasLeadersHistory({ zab, me, mine }: Scope): boolean {
  return isPrefix(zab, mine.syncingTo, me.history);
}

function isEstablished({ e, server }: Scope): boolean {
  return e.leader === server && e.committed !== NONE;
}

export function reportedLower({ zab, me, epoch }: Scope): Server[] {
  return serversWhere(zab, me.reported, (reported) => reported !== NONE && reported < epoch);
}

export function promisedAndNotAhead({ zab, me, e, server }: Scope): Server[] {
  return serversWhere(zab, e.members, (member) => member.promisedTo === server && !isMoreRecent(member, me));
}

function isMoreRecent({ promisedEpoch, promisedHistory }: Member, { currentEpoch, history }: Server): boolean {
  return promisedEpoch === currentEpoch ? promisedHistory > history : promisedEpoch > currentEpoch;
}

/** The servers that have acked NEWLEADER, and the epoch's proposals through `zxid`. */
export function ackedThrough({ zab, e }: Scope, zxid: number): Server[] {
  return serversWhere(zab, e.members, ({ acked }) => acked >= zxid);
}
