/** The reasons under the events that Why? lists. */
import { formatCount, joinWithAnd } from '../../src/base/english.ts';

export const REASONS = {
  earlier: 'This earlier fault was still in effect.',
  quorumLost: 'Now too few servers are in contact for a quorum, so nothing can commit.',
  quorumKept: 'The leader kept its quorum.',
  quorumBack: 'Enough servers for a quorum are in contact again.',
  resumed: 'This is the first answer after the outage.',
  resumedAfterLongest: 'This is the first answer after the longest stop.',
  lost: 'Its history lacks writes that were confirmed, so they’re lost.',
  refused: 'A server refuses any client that has seen a later zxid than its own.',
  nonVoters: (names: readonly string[]): string =>
    `${joinWithAnd(names)} ${names.length === 1 ? 'is' : 'are'} running, but can’t vote.`,
  tooSlow:
    'Writes still commit, but they outlast the client’s read timeout, which is two thirds of its session timeout.',
  noTimeout: 'No follower timed out: each proposal restarts its timeout as a heartbeat would, and writes kept coming.',
  loop: (turns: number): string =>
    `It tries again each time, and has dropped out ${formatCount(turns)} times in a row.`,
} as const;

export const FATAL_EXIT_TEXT = 'exits because of an error that it can’t recover from';

export const INCOMPLETE_TEXT = 'the ensemble hasn’t fully recovered';
