/**
 * The bugs that students look for in lab 6. The Bugs pages don't show them, so that only teachers and the grader know
 * them.
 *
 * Each bug replaces rules of the servers (sealed-bug.ts). Scripts that reveal them are in test/lab/find.
 */

import type { SealedBugCode } from './sealed-bug.ts';

export interface KnownBug extends SealedBugCode {
  readonly id: string;
  /** Description for teachers. */
  readonly about: string;
}

export const LAB_BUGS: readonly KnownBug[] = [
  {
    id: 'two-are-enough',
    about: 'The leader commits after two acks, which is a quorum of three servers but not of five.',
    code: 'export const commits = (isQuorum, acks) => acks.length >= 2',
    lines: 3,
  },
  {
    id: 'half-is-enough',
    about: 'Half of the servers count as a quorum, so both sides of a 2-2 partition keep committing.',
    code: 'export const containsQuorum = (sids, voters) => voters.filter((v) => sids.includes(v)).length * 2 >= voters.length',
    lines: 3,
  },
  {
    id: 'cuts-too-little',
    about: 'TRUNC leaves the first uncommitted transaction in the log.',
    code: 'export const truncationKeeps = (records) => records + 1',
    lines: 10,
  },
  {
    id: 'never-forced',
    about: 'The log is never fsynced, so a power failure loses committed writes.',
    code: "export const flushPlan = ['pass-on']",
    lines: 4,
  },
  {
    id: 'fsync-of-nothing',
    about: 'During synchronization, a follower fsyncs its log before it appends the missing transactions.',
    code: "export const newLeaderPlan = ['snapshot', 'fsync', 'append-synced', 'write-current-epoch', 'ack']",
    lines: 9,
  },
  {
    id: 'snapshot-not-kept',
    about: 'A follower that receives a SNAP never saves the snapshot to disk.',
    code: "export const newLeaderPlan = ['append-synced', 'fsync', 'write-current-epoch', 'ack']",
    lines: 8,
  },
  {
    id: 'epoch-not-kept',
    about: 'A follower never saves currentEpoch, so it votes with an old epoch after a restart.',
    code: "export const newLeaderPlan = ['snapshot', 'append-synced', 'fsync', 'ack']",
    lines: 5,
  },
  {
    id: 'two-at-a-time',
    about: 'A DIFF contains only the first two transactions that the follower missed.',
    code: `export const planSync = ({ peerLastZxid: peer, lastProcessedZxid: last, committedLog: log }) => {
  const known = log.findIndex((t) => t.zxid === peer);
  if (peer === last) return { mode: 'DIFF', proposals: [] };
  return known < 0 ? { mode: 'SNAP' } : { mode: 'DIFF', proposals: log.slice(known + 1, known + 3) };
}`,
    lines: 9,
  },
  {
    id: 'one-more-is-fine',
    about: 'The leader treats a follower with exactly one extra transaction as up to date.',
    code: `export const planSync = ({ peerLastZxid: peer, lastProcessedZxid: last, committedLog: log }) => {
  const known = log.findIndex((t) => t.zxid === peer);
  if (peer === last || peer === log.at(-1)?.zxid + 1) return { mode: 'DIFF', proposals: [] };
  return known < 0 ? { mode: 'SNAP' } : { mode: 'DIFF', proposals: log.slice(known + 1) };
}`,
    lines: 10,
  },
];
