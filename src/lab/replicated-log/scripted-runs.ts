/** The scripted runs of each step. Each one sets up a situation that exposes a well-known consensus bug. */

import {
  A,
  sendAppend,
  B,
  C,
  crash,
  D,
  E,
  favorAsCandidates,
  awaitReplies,
  sendGet,
  sendPuts,
  replayMessages,
  resendOldWrites,
  restart,
  crashPermanently,
  replayMessagesReversed,
  partition,
  waitUntil,
  wait,
  type ScriptCommand,
  type ScriptRole,
} from './script-commands.ts';
import {
  type ScriptedRun,
  type Commands,
  scriptedRun,
  C1,
  C2,
  C3,
  heartbeat,
  roundTrip,
  elected,
  heal,
  write,
  read,
  reboot,
  awaitFirstLeader,
  commitFirstWrite,
} from './script-steps.ts';
import { PERSISTENCE, ELECTION } from './scripted-elections.ts';

/** A and B commit writes that C misses. Then A's messages reach B again, newest first, and the other two elect a leader. */
function lateMessages(next: ScriptRole, writers: readonly number[], ...more: ScriptCommand[]): ScriptedRun {
  return scriptedRun(
    'old messages from the leader reach a follower just before a leader change',
    3,
    commitFirstWrite(next),
    partition([C]),
    writers.map((client) => sendAppend(client, A)),
    awaitReplies(...writers),
    more,
    partition([A]),
    replayMessagesReversed(A, B),
    elected,
    read(C3, 'leader'),
    write(C3, 'leader'),
  );
}

/** A takes a write in a minority, where it gets only old and duplicated acks. The majority then commits another write. */
function lateAcks(servers: number, minority: readonly ScriptRole[]): ScriptedRun {
  return scriptedRun(
    'old and duplicated acks reach a leader that has lost its quorum',
    servers,
    commitFirstWrite(C),
    partition(minority),
    sendAppend(C1, A),
    roundTrip,
    replayMessages(B, A),
    replayMessages(C, A),
    replayMessages(B, A, 1),
    roundTrip,
    elected,
    write(C2, 'leader'),
  );
}

const REPLICATION = [
  lateMessages(B, [C1, C2]),
  lateMessages(C, [C1]),
  scriptedRun(
    'the leader is cut off as it commits',
    3,
    commitFirstWrite(C),
    partition([C]),
    sendAppend(C1, A),
    waitUntil('commit'),
    partition([A]),
    elected,
    write(C2, C),
  ),
  lateAcks(3, [A]),
  lateAcks(5, [A, B]),
  scriptedRun(
    'a follower misses a message and gets the next ones twice',
    3,
    commitFirstWrite(),
    partition([B]),
    write(C1, A),
    write(C1, A),
    replayMessages(A, B, 1),
    replayMessages(A, B, 2),
    roundTrip,
    heal,
    heartbeat,
    replayMessages(A, B),
    heartbeat,
  ),
  scriptedRun('a follower stays down', 3, commitFirstWrite(), crashPermanently(B)),
];

/** A is isolated with two entries that nobody else has, and B's epoch commits a write. */
const diverging = (next: ScriptRole): Commands =>
  [
    partition([A]),
    sendAppend(C1, A),
    sendAppend(C2, A),
    elected,
    favorAsCandidates(next),
    write(C3, B),
    heartbeat,
  ].flat();
const diverged = (next: ScriptRole): Commands => [...commitFirstWrite(B), ...diverging(next)];

/**
 * B's entries replace a longer tail of A's log. If any of that tail survives, A's log looks older than C's, although C
 * misses a write.
 */
function replacedEntries(about: string, ...leaves: ScriptCommand[]): ScriptedRun {
  const replaced = [
    commitFirstWrite(B),
    partition([A]),
    sendAppend(C1, A),
    sendAppend(C2, A),
    sendAppend(C3, A),
    elected,
    favorAsCandidates(C),
    heal,
    heartbeat,
  ];
  return scriptedRun(about, 3, replaced.flat(), partition([C]), write(C1, B), leaves, elected, write(C2, 'leader'));
}

const PARTITIONS = [
  lateMessages(B, [C1]),
  lateMessages(C, [C1, C2]),
  scriptedRun(
    'a deposed leader with a longer log runs for election',
    3,
    diverged(A),
    sendGet(C3, A),
    roundTrip,
    partition([B]),
    elected,
    heartbeat,
  ),
  scriptedRun(
    'a new leader finds conflicting entries on a follower',
    3,
    diverged(C),
    partition([B]),
    elected,
    heartbeat,
  ),
  scriptedRun('a deposed leader rejoins with uncommitted entries', 3, diverged(C), heal, heartbeat, heartbeat),
  scriptedRun(
    "a deposed leader's messages arrive late",
    3,
    diverged(C),
    partition([A], [B]),
    replayMessages(A, C),
    roundTrip,
    partition([B]),
    elected,
    heartbeat,
  ),
  scriptedRun(
    'a deposed leader gets a read and old acks',
    3,
    diverged(C),
    sendGet(C3, A),
    roundTrip,
    replayMessages(B, A),
    replayMessages(C, A),
    roundTrip,
  ),
  scriptedRun(
    'a new leader gets a read before it knows what is committed',
    3,
    commitFirstWrite(B),
    partition([C]),
    write(C1, A),
    partition([A]),
    elected,
    read(C2, B),
  ),
  scriptedRun(
    'a partition splits four servers in half',
    4,
    commitFirstWrite(C),
    partition([A, B]),
    sendAppend(C1, A),
    wait(400),
    sendAppend(C2, C),
    heartbeat,
  ),
  scriptedRun(
    'a leader steps down, and no other server can win the election',
    3,
    commitFirstWrite(B),
    partition([B]),
    write(C1, A),
    crashPermanently(C),
    waitUntil('timeout', B),
    roundTrip,
    replayMessages(B, A, 1),
    roundTrip,
  ),
  replacedEntries('a follower votes after its conflicting entries were replaced', partition([B])),
];

/** C misses a write. Its only other copy is on a server that restarts, and then elects a leader with C. */
function soleCopy(about: string, survivor: ScriptRole, ...crashes: ScriptCommand[]): ScriptedRun {
  return scriptedRun(
    about,
    3,
    commitFirstWrite(C),
    partition([C]),
    sendAppend(C1, A),
    crashes,
    crash(A, B),
    heal,
    restart(survivor),
    elected,
    write(C2, 'leader'),
  );
}

/** B acks A's entries in a minority, and C's epoch overwrites them. When A leads again, B's old acks are no longer true. */
function reelected(inBetween: Commands): ScriptedRun {
  const overwritten = [
    commitFirstWrite(C),
    partition([A, B]),
    sendAppend(C1, A),
    sendAppend(C2, A),
    sendAppend(C3, A),
    elected,
    favorAsCandidates(A),
    inBetween,
    heal,
    heartbeat,
    heartbeat,
  ];
  const leadsAgain = [
    partition([C]),
    elected,
    favorAsCandidates(E),
    partition([A, D]),
    sendAppend(C2, A),
    roundTrip,
    replayMessages(B, A),
    heartbeat,
  ];
  return scriptedRun(
    'a leader is reelected, and acks from its earlier epoch arrive',
    5,
    overwritten.flat(),
    leadsAgain,
    elected,
    write(C3, 'leader'),
  );
}

/** Figure 8 of the Raft paper: A's old entry reaches a majority, but B can still win with an entry from a later epoch. */
const figure8 = scriptedRun(
  "a leader replicates an earlier epoch's entry, and a server with a newer entry takes over",
  3,
  commitFirstWrite(B),
  partition([A]),
  sendAppend(C1, A),
  roundTrip,
  crash(A),
  elected,
  partition([B]),
  sendAppend(C2, B),
  roundTrip,
  crash(B),
  favorAsCandidates(A),
  heal,
  restart(A),
  elected,
  favorAsCandidates(B),
  waitUntil('commit'),
  crash(A),
  restart(B),
  elected,
  write(C3, 'leader'),
);

/** In a leaderless protocol, two servers propose at once, and only B's Paxos promises keep both from succeeding. */
function proposers(first: ScriptRole, second: ScriptRole): ScriptedRun {
  const round = (ms: number): Commands =>
    [first, second].flatMap((role) => [replayMessages(role, B, 3), wait(ms), replayMessages(B, role, 3), wait(3)]);
  return scriptedRun(
    'two isolated servers take requests, and the server between them restarts',
    3,
    commitFirstWrite(),
    partition([A], [C]),
    sendAppend(C1, A),
    sendAppend(C2, C),
    wait(8),
    round(3),
    crash(B),
    restart(B),
    wait(1),
    round(7),
  );
}

const CRASHES = [
  lateMessages(C, [C1, C2], crash(A)),
  soleCopy('a follower crashes as it sends an ack', B, waitUntil('ack', B), crash(B), roundTrip),
  soleCopy('a follower crashes as the leader commits', B, waitUntil('commit')),
  soleCopy('the leader crashes as it commits', A, waitUntil('commit')),
  reelected([]),
  // If the protocol logs no no-op entry on election, leader C needs a client's write to overwrite the old entries.
  reelected(write(C1, C)),
  figure8,
  proposers(A, C),
  proposers(C, A),
  replacedEntries('a follower restarts after its conflicting entries were replaced', crash(A, B), heal, restart(A)),
  scriptedRun(
    'a server restarts with uncommitted entries, and a new leader resends the log before them',
    3,
    awaitFirstLeader(B),
    sendPuts(C1, 20),
    awaitReplies(C1),
    heartbeat,
    diverging(C),
    reboot(A),
    partition([B]),
    elected,
    heartbeat,
  ),
  scriptedRun(
    'a follower that missed an election restarts, and hears from the deposed leader again',
    5,
    commitFirstWrite(C),
    partition([A], [B]),
    sendAppend(C1, A),
    elected,
    favorAsCandidates(E),
    heartbeat,
    partition([A], [E]),
    write(C2, C),
    partition([A, B], [E]),
    reboot(B),
    heartbeat,
    partition([C, D]),
    elected,
    write(C3, 'leader'),
  ),
  scriptedRun(
    'the leader and another server stay down',
    5,
    commitFirstWrite(),
    sendAppend(C1, A),
    waitUntil('commit'),
    crashPermanently(A, B),
  ),
];

/** As many requests as a random run of step 7 has, which is more than a disk holds. */
export const LOAD = 200;
/** C is down while the others fill their logs. */
export const missesLoad = [heartbeat, crash(C), sendPuts(C1, LOAD / 2), sendPuts(C2, LOAD / 2), awaitReplies(C1, C2)];
/** C3's last request is from before the load, so only a snapshot remembers it. */
export const farBehind = [...awaitFirstLeader(C), ...write(C3, A, 'y'), ...missesLoad];
/**
 * C restarts and gets a snapshot. Two appends come after the leader's last snapshot, so they apply twice if the one it
 * sends includes them.
 */
const rejoins = [
  write(C1, A),
  write(C2, A),
  favorAsCandidates(C),
  restart(C),
  waitUntil('snapshot', C),
  heartbeat,
  heartbeat,
].flat();
const catchesUp = [...farBehind, ...rejoins];
export const retried = [elected, ...read(C1, 'leader'), resendOldWrites, roundTrip, ...read(C1, 'leader', 'y')];

function compacting(who: ScriptRole, ...more: ScriptCommand[]): ScriptedRun {
  return scriptedRun(
    'a server crashes while it compacts its log',
    3,
    commitFirstWrite(C),
    crash(C),
    sendPuts(C1, LOAD),
    waitUntil('compact', who),
    more,
    crash(A, B),
    restart(who, C),
    elected,
    write(C2, 'leader'),
  );
}

const SNAPSHOTS = [
  scriptedRun(
    'an old request arrives after all servers have restarted from snapshots',
    3,
    catchesUp,
    favorAsCandidates(A),
    reboot(A, B, C),
    retried,
  ),
  scriptedRun('an old request arrives at a leader that caught up from a snapshot', 3, catchesUp, crash(A), retried),
  scriptedRun(
    'old snapshots reach a follower just before a leader change',
    3,
    catchesUp,
    favorAsCandidates(B),
    partition([B]),
    write(C1, A),
    partition([A]),
    replayMessagesReversed(A, C),
    elected,
    write(C2, 'leader'),
  ),
  scriptedRun(
    'a follower restarts after it caught up from a snapshot',
    3,
    catchesUp,
    favorAsCandidates(B),
    partition([B]),
    write(C1, A),
    crash(A, C),
    heal,
    restart(C),
    elected,
    write(C2, 'leader'),
  ),
  scriptedRun(
    'a leader that restarted from a snapshot sends it to a follower',
    3,
    farBehind,
    favorAsCandidates(A),
    reboot(A, B),
    elected,
    rejoins,
    crash(A),
    retried,
  ),
  compacting(A),
  compacting(B),
  compacting(A, waitUntil('answer', A)),
];

/**
 * The scripted runs of each step, starting at step 1. Seeds cycle through a list, so changing its length would change
 * what they repeat.
 */
export const SCRIPTED_RUNS: readonly (readonly ScriptedRun[])[] = [
  [],
  PERSISTENCE,
  ELECTION,
  REPLICATION,
  PARTITIONS,
  CRASHES,
  SNAPSHOTS,
];
