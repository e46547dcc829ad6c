/**
 * I-RULE: servers follow the protocol's rules at the step where each one applies. Breaking one often does harm only
 * after further faults at exactly the wrong moments, or only wastes resources, so waiting for the harm would miss it.
 *
 * Exercised by a learner's ack of NEWLEADER.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { counterOf, epochOf, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import { findElectionMistake, findIgnoredLeader, viewAtTally, type ElectionMistake } from '../causes/election-rules.ts';
import {
  hasMissedDisconnect,
  reconnectsTooSoon,
  isBusyLooping,
  findOverdueObligation,
  IMMEDIATE_WORK_LIMIT_US,
  READ_ONLY_DELAY_US,
  type ServerObligation,
} from '../causes/obligations.ts';
import { recentFaultsMemory, serverFaultHistory, type RecentFaults } from '../causes/recent-faults.ts';
import type { FailureContext } from '../causes/server-failures.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { countCommittedUpTo } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import { sidOfNode, type ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding = { readonly property: 'I-RULE' } & (
  | {
      readonly kind: ServerObligation | 'early-read-only' | 'role-after-stop';
      readonly operands: { readonly sid: number };
    }
  | {
      readonly kind: ElectionMistake | 'leader-ignored';
      readonly operands: { readonly sid: number; readonly leader: number };
    }
  | { readonly kind: 'epoch-not-saved'; readonly operands: { readonly sid: number; readonly epoch: number } }
  | {
      readonly kind: 'history-not-saved' | 'no-digest' | 'config-unseen' | 'two-reconfigs';
      readonly operands: { readonly sid: number; readonly zxid: Zxid };
    }
  | {
      readonly kind: 'needless-snapshot';
      readonly operands: { readonly sid: number; readonly leader: number; readonly zxid: Zxid };
    }
  | {
      readonly kind: 'deaf-client' | 'repeated-dial';
      readonly operands: { readonly client: string; readonly sid: number };
    }
  | { readonly kind: 'busy-loop'; readonly operands: { readonly events: number } }
  | { readonly kind: 'leak'; readonly operands: { readonly name: string; readonly what: string } }
);

export const protocolRulesInvariant = defineInvariant({
  id: 'I-RULE',
  isOptional: true,
  isHunted: true,
  statement:
    'servers lead and follow by their votes, save what they acknowledge, act on their timeouts, and release what they no longer need',
  exercisedBy: 'a learner finishes synchronizing',
  memory: recentFaultsMemory,
  types: [
    'elected',
    'learner-acked-newleader',
    'sync-plan',
    'broadcast',
    'logged',
    'delivered',
    'client-dials',
    'acted',
    'state',
    'read-only',
    'serving',
  ],
  onNote: checkNote,
  atEnd: checkEnd,
  sentence,
});

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node, at, event }: NoteOrigin,
  past: RecentFaults,
): Finding | null {
  if (ghost.reader === null) return null;
  const moment: FailureContext = { past, ghost, spec: ghost.reader.spec, at };
  const client = ghost.clients[node];
  if (note.type === 'client-dials' && client !== undefined && reconnectsTooSoon(moment, client, note.server)) {
    return {
      property: 'I-RULE',
      kind: 'repeated-dial',
      operands: { client: client.name, sid: sidOfNode(ghost, note.server) },
    };
  }

  if (note.type === 'acted' && note.applied && isBusyLooping(moment, event)) {
    return { property: 'I-RULE', kind: 'busy-loop', operands: { events: event - past.lastEvent } };
  }

  // A missed deadline causes no event, so obligations are checked at actions and state changes, which a replayed
  // counterexample also contains.
  if (note.type === 'acted' || note.type === 'state') {
    return note.type === 'state' || note.applied ? checkObligations(moment) : null;
  }

  const server = ghost.servers[node];
  if (server === undefined) return null;

  const { sid } = server;
  switch (note.type) {
    case 'elected': {
      const view = viewAtTally(ghost.reader.election(node), serverFaultHistory(past, node).voteBeforeConfig);
      const kind = findElectionMistake(view, sid, note);
      return kind === null ? null : { property: 'I-RULE', kind, operands: { sid, leader: note.leader } };
    }
    case 'learner-acked-newleader':
      counts['I-RULE'] += 1;
      return checkAck(moment, server, note.epoch);
    case 'read-only': {
      // A clock that runs fast shortens the wait.
      const isEarly = at < serverFaultHistory(past, node).lookingAt + READ_ONLY_DELAY_US && ghost.faults.delays < at;
      return note.serving && isEarly ? { property: 'I-RULE', kind: 'early-read-only', operands: { sid } } : null;
    }
    case 'serving': {
      const { stopAt, roleAt } = serverFaultHistory(past, node);
      const isLate = stopAt < roleAt && at > Math.max(stopAt, ghost.faults.delays);
      return note.serving && isLate ? { property: 'I-RULE', kind: 'role-after-stop', operands: { sid } } : null;
    }
    case 'sync-plan':
      return isNeedlessSnapshot(moment, note)
        ? {
            property: 'I-RULE',
            kind: 'needless-snapshot',
            operands: { sid: note.sid, leader: sid, zxid: note.peerLastZxid },
          }
        : null;
    case 'delivered':
      // Only a tree from a fuzzy snapshot may lack a digest (DIG-05). Check that here, because I-DIG and I-REF skip
      // trees without one.
      return server.digestZxid !== note.zxid &&
        note.via === 'commit' &&
        1000 * note.txn.timeMs >
          Math.max(serverFaultHistory(past, node).servingAt, ghost.faults.delays) + moment.spec.startUs
        ? { property: 'I-RULE', kind: 'no-digest', operands: { sid, zxid: note.zxid } }
        : null;
    case 'broadcast':
    case 'logged':
      return configIn(note.txn) === null ? null : checkReconfig(moment, server, note);
    default:
      return null;
  }
}

/**
 * A voter's ack of NEWLEADER guarantees that the epoch and the leader's history survive a power loss (SYNC-44 to
 * SYNC-48). Nobody else's ack guarantees anything, because Leader.waitForNewLeaderAck doesn't count it.
 */
function checkAck(moment: FailureContext, server: ServerGhost, epoch: number): Finding | null {
  const { reader, committed } = moment.ghost;
  const { sid, node, state } = server;
  const { hasLossyDisk, syncedTo } = serverFaultHistory(moment.past, node);
  if (reader === null || hasLossyDisk || state !== 'FOLLOWING' || !isCurrentOrProposedVoter(moment, server)) {
    return null;
  }

  if (reader.durableEpoch(node) < epoch) {
    return { property: 'I-RULE', kind: 'epoch-not-saved', operands: { sid, epoch } };
  }

  const zxid =
    syncedTo.epoch === epoch ? (itemAt(committed, countCommittedUpTo(committed, syncedTo.zxid) - 1)?.zxid ?? 0) : 0;
  return reader.lastDurable(node) < zxid
    ? { property: 'I-RULE', kind: 'history-not-saved', operands: { sid, zxid } }
    : null;
}

function isCurrentOrProposedVoter({ past, ghost }: FailureContext, { sid, isVoter }: ServerGhost): boolean {
  return (
    isVoter ||
    past.servers.some(({ seenConfig, seenVoters }) => seenConfig > ghost.config.version && seenVoters.includes(sid))
  );
}

/** A learner whose last transaction is in the leader's committed log needs only a DIFF (SYNC-02, SYNC-04). */
function isNeedlessSnapshot({ ghost: { committed }, spec }: FailureContext, note: NoteOf<'sync-plan'>): boolean {
  const { mode, peerLastZxid, minCommittedLog, maxCommittedLog, lastProcessedZxid } = note;
  if (mode !== 'SNAP' || spec.zoo.forceSnapshotSync) return false;
  const isCommitted =
    counterOf(peerLastZxid) > 0 &&
    itemAt(committed, countCommittedUpTo(committed, peerLastZxid) - 1)?.zxid === peerLastZxid;
  return (
    peerLastZxid === lastProcessedZxid ||
    (isCommitted && minCommittedLog <= peerLastZxid && peerLastZxid <= maxCommittedLog)
  );
}

/**
 * A voter must use the new configuration's quorums as soon as it's proposed (RCFG-17), and a leader runs one
 * reconfiguration at a time (RCFG-05).
 */
function checkReconfig(
  { past, ghost }: FailureContext,
  server: ServerGhost,
  { type, zxid }: NoteOf<'broadcast' | 'logged'>,
): Finding | null {
  const { sid, node, state, zabState, lastCommit } = server;
  const { seenConfig, servingAt, roleAt } = serverFaultHistory(past, node);
  if (zabState !== 'BROADCAST' || state === 'OBSERVING' || servingAt === Infinity) return null;

  if (type === 'logged') {
    return seenConfig < zxid && past.reconfigAt > servingAt && roleAt > ghost.faults.ensemble
      ? { property: 'I-RULE', kind: 'config-unseen', operands: { sid, zxid } }
      : null;
  }

  const isPending = epochOf(seenConfig) === epochOf(zxid) && counterOf(seenConfig) > 0 && seenConfig > lastCommit;
  return isPending ? { property: 'I-RULE', kind: 'two-reconfigs', operands: { sid, zxid } } : null;
}

function checkObligations(moment: FailureContext): Finding | null {
  const { ghost, past } = moment;
  for (const server of ghost.servers) {
    if (server === undefined) continue;
    const { sid, node } = server;
    const duty = findOverdueObligation(moment, server);
    if (duty !== null) return { property: 'I-RULE', kind: duty, operands: { sid } };

    // Until a restarted server begins its first election, the reader shows the votes of its previous process.
    const isLooking = serverFaultHistory(past, node).lookingAt !== Infinity;
    const leader = isLooking && ghost.reader !== null ? findIgnoredLeader(ghost.reader.election(node), sid) : null;
    if (leader !== null) return { property: 'I-RULE', kind: 'leader-ignored', operands: { sid, leader } };
  }
  const deaf = ghost.clients.find((client) => client !== undefined && hasMissedDisconnect(moment, client));
  return deaf === undefined
    ? null
    : { property: 'I-RULE', kind: 'deaf-client', operands: { client: deaf.name, sid: sidOfNode(ghost, deaf.server) } };
}

function checkEnd({ ghost }: CheckState, at: number, past: RecentFaults): Finding | null {
  const { reader } = ghost;
  if (reader === null) return null;

  const { spec } = reader;
  // Give old threads time to exit: a session tracker needs one more tick, and the thread that starts read-only mode
  // finishes its delay.
  const settledAt =
    at - IMMEDIATE_WORK_LIMIT_US - 1000 * spec.zoo.tickTimeMs - (spec.zoo.readOnlyModeEnabled ? READ_ONLY_DELAY_US : 0);
  const isSettled =
    ghost.faults.any < settledAt &&
    ghost.servers.every(
      (server) => server === undefined || server.gone || serverFaultHistory(past, server.node).servingAt < settledAt,
    );

  const leak = isSettled ? reader.leak(settledAt) : null;
  return leak === null
    ? checkObligations({ past, ghost, spec, at })
    : { property: 'I-RULE', kind: 'leak', operands: leak };
}

function sentence(f: Finding, w: NameLookup): string {
  if (f.kind === 'leak') return `${f.operands.name} still has ${f.operands.what}`;
  if (f.kind === 'busy-loop') {
    return `a thread is spinning: the ensemble took ${f.operands.events} events while it had nothing to do`;
  }
  const server = w.server(f.operands.sid);
  switch (f.kind) {
    case 'elected-by-minority':
      return `${server} ended its election in favor of ${w.server(f.operands.leader)} without a quorum's votes`;
    case 'elected-outdated':
      return `${server} ended its election in favor of ${w.server(f.operands.leader)} although it knew a candidate with a newer history`;
    case 'leader-unconfirmed':
      return `${server} accepted ${w.server(f.operands.leader)} as the leader without hearing from it that it leads`;
    case 'led-by-old-votes':
      return `${server} started leading on votes from another election round`;
    case 'leader-ignored':
      return `${server} is still looking for a leader although a quorum, including ${w.server(f.operands.leader)}, has told it who leads`;
    case 'step-down':
      return `${server} is still leading long after it lost its quorum`;
    case 'leave-leader':
      return `${server} is still serving clients long after it lost its leader`;
    case 'read-only':
      return `${server} has been without a leader for a while but hasn't started read-only mode`;
    case 'early-read-only':
      return `${server} started read-only mode before it had looked for a leader for two seconds`;
    case 'end-read-only':
      return `${server} is still in read-only mode, although it has a leader`;
    case 'role-after-stop':
      return `${server} took a new role after it was asked to shut down`;
    case 'catch-up':
      return `${server} is serving clients but hasn't applied a transaction that was committed long ago`;
    case 'snapshot':
      return `${server} logged more than snapCount transactions without taking a snapshot`;
    case 'epoch-not-saved':
      return `${server} acked NEWLEADER before epoch ${f.operands.epoch} was on its disk`;
    case 'history-not-saved':
      return `${server} acked NEWLEADER before ${w.zxid(f.operands.zxid)} was on its disk`;
    case 'no-digest':
      return `${server} applied ${w.zxid(f.operands.zxid)} without verifying its digest`;
    case 'config-unseen':
      return `${server} logged reconfiguration ${w.zxid(f.operands.zxid)} without recording the new configuration`;
    case 'two-reconfigs':
      return `${server} proposed reconfiguration ${w.zxid(f.operands.zxid)} while another one was in progress`;
    case 'needless-snapshot':
      return `${w.server(f.operands.leader)} sent ${server} a snapshot even though a DIFF from ${w.zxid(f.operands.zxid)} was enough`;
    case 'repeated-dial':
      return `${f.operands.client} tried ${server} again before it had tried all the other servers and paused`;
    case 'deaf-client':
      return `${f.operands.client} still believes it's connected long after ${server} stopped serving it`;
    default:
      return unreachable(f);
  }
}
