/** The scripted runs of the steps on persistence and elections. */

import {
  A,
  B,
  C,
  crash,
  D,
  E,
  favorAsCandidates,
  replayMessages,
  resendOldWrites,
  restart,
  crashPermanently,
  replayMessagesReversed,
  expectStableLeader,
  partition,
  waitUntil,
  type ScriptRole,
} from './script-commands.ts';
import {
  type Commands,
  scriptedRun,
  C1,
  C2,
  heartbeat,
  roundTrip,
  elected,
  write,
  read,
  reboot,
  awaitFirstLeader,
  exchange,
} from './script-steps.ts';

export const PERSISTENCE = [
  scriptedRun(
    'old attempts of completed requests arrive late',
    1,
    write(C1, A),
    write(C1, A),
    resendOldWrites,
    roundTrip,
  ),
  scriptedRun(
    'old attempts of completed requests arrive after a restart',
    1,
    write(C1, A),
    write(C1, A),
    reboot(A),
    read(C2, A),
    resendOldWrites,
    roundTrip,
  ),
];

export const campaigns = [waitUntil('timeout', B, C), roundTrip];
/** Every server is isolated, and B and C are candidates for the same epoch. */
const rivals = (...others: ScriptRole[]): Commands => [
  ...awaitFirstLeader(B, C),
  partition(...[B, C, ...others].map((role) => [role])),
  ...campaigns,
];
/**
 * B and C compete for an epoch while A is an epoch behind. A can't accept the winner's first entry yet, so its log
 * allows a second vote.
 */
export const rivalsAhead = [
  awaitFirstLeader(B, C),
  crash(A),
  elected,
  heartbeat,
  partition([B], [C]),
  reboot(B, C),
  campaigns,
  restart(A),
  roundTrip,
].flat();
const crossing = [replayMessages(B, C, 1), replayMessages(C, B, 1), roundTrip];
export const secondAsks = [
  replayMessages(C, A, 1),
  replayMessages(C, B, 1),
  roundTrip,
  replayMessagesReversed(A, C, 2),
  replayMessagesReversed(B, C, 2),
  roundTrip,
];

export const ELECTION = [
  scriptedRun('there are no faults', 3, elected, expectStableLeader),
  scriptedRun(
    'a vote request arrives after another candidate has won',
    3,
    rivalsAhead,
    exchange(B, A),
    replayMessages(B, A, 1),
    roundTrip,
    secondAsks,
  ),
  scriptedRun(
    'a vote request arrives after the winner and its voter have restarted',
    3,
    rivals(),
    replayMessages(B, A, 1),
    roundTrip,
    replayMessages(A, B, 1),
    elected,
    reboot(A, B),
    secondAsks,
  ),
  scriptedRun(
    'a vote request arrives after the voter has moved on to the next epoch',
    3,
    awaitFirstLeader(B, C),
    partition([B], [C]),
    favorAsCandidates(A),
    campaigns,
    exchange(B, A),
    waitUntil('timeout', A),
    roundTrip,
    exchange(C, A),
  ),
  scriptedRun(
    'a server crashes as it sends its vote',
    3,
    rivals(),
    replayMessages(B, A, 1),
    waitUntil('send', A),
    reboot(A),
    replayMessages(A, B, 1),
    secondAsks,
  ),
  scriptedRun('two candidates ask each other for votes', 3, rivals(), crossing, crossing),
  scriptedRun(
    'votes and vote requests arrive during the next election',
    3,
    rivals(),
    replayMessages(B, A, 1),
    campaigns,
    exchange(C, A),
    replayMessages(A, B, 2),
    replayMessages(B, A, 2),
    roundTrip,
    replayMessages(A, B, 1),
    roundTrip,
  ),
  scriptedRun(
    'a vote is duplicated',
    5,
    rivals(D, E),
    exchange(B, D),
    replayMessages(D, B, 1),
    exchange(C, A),
    exchange(C, E),
  ),
  scriptedRun(
    'a candidate gets one vote in each of two elections',
    5,
    rivals(D, E),
    exchange(B, D),
    replayMessages(C, E, 1),
    campaigns,
    exchange(B, E),
    exchange(C, A),
    exchange(C, D),
  ),
  scriptedRun(
    'a partition splits four servers in half',
    4,
    awaitFirstLeader(B, C),
    partition([A, B]),
    reboot(A),
    campaigns,
    roundTrip,
  ),
  scriptedRun('the vote is split, and the old leader stays down', 3, rivals(), crashPermanently(A)),
  scriptedRun('the leader and another server stay down', 5, awaitFirstLeader(), crashPermanently(A, B)),
];
