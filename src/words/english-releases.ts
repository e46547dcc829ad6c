/**
 * Texts of `zablab releases`, written for operators. They avoid terms of the Zab protocol and describe each defect by the situation that triggers it.
 */
import type { Harm } from '../mutations/mutation.ts';

/** Short trigger of each defect, keyed by mutation id. The table shows its name, figures and releases beside it. */
export const DEFECT_WORDS: Readonly<Record<string, string>> = {
  'database-kept-after-log-failure': 'a disk fails at one write',
  'log-behind-partial-record': 'a disk is full for a moment',
  'log-read-across-holes': 'a server with gaps in its log leads',
  'proposed-config-in-force': 'two leaders while members change',
  'purge-before-snapshot-synced': 'power fails just after a purge',
  'recovered-log-not-fsynced': 'power fails soon after a restart',
  'rolled-log-not-fsynced': 'power fails as a new log file begins',
  'trunc-snapshot-not-fsynced': 'power fails as a former leader rejoins',
  'truncation-of-acked': 'a follower reconnects, one disk is slow',
  'truncation-oldest-first': 'a former leader is killed as it rejoins',
  'ZOOKEEPER-2003': 'power fails just after a new log begins',
  'ZOOKEEPER-2325': 'every snapshot of a server is damaged',
  'ZOOKEEPER-2355': 'a connection breaks as a server rejoins',
  'ZOOKEEPER-2418': 'a server rejoins while a disk is slow',
  'ZOOKEEPER-2678': 'power fails just after a server rejoined',
  'ZOOKEEPER-2872': 'power fails just after a full copy',
  'ZOOKEEPER-3104': 'a server is killed during a full copy',
  'ZOOKEEPER-3127': 'a server restarts from a torn snapshot',
  'ZOOKEEPER-3231': 'a purge after three killed snapshots',
  'ZOOKEEPER-3642': 'a connection breaks during a full copy',
  'ZOOKEEPER-3911': 'servers are killed as they elect a leader',
  'ZOOKEEPER-4643': 'a server is killed as it rejoins',
  'ZOOKEEPER-4646': 'a server is killed after it rejoined',
  'ZOOKEEPER-4925': 'a server that has just rejoined leads',
  'ZOOKEEPER-5094': 'a connection breaks as a server rejoins',
  'child-lost-on-replay': 'a node is missing from a list',
  'drain-after-fast-forward': 'an abandoned write comes back',
  'session-owned-by-server': "a client's older write wins",
  'truncation-keeps-next-larger': 'an abandoned write stays on one server',
  'ZOOKEEPER-1549': 'an abandoned write comes back',
  'ZOOKEEPER-2845': 'an abandoned write comes back',
  'ZOOKEEPER-2926': 'a session that was never opened',
  'ZOOKEEPER-3023': 'old data from a server that rejoins',
  'ZOOKEEPER-3125': 'versions of a node differ by server',
  'ZOOKEEPER-3145': 'versions of a node differ by server',
  'ZOOKEEPER-3598': 'an older write is done a second time',
  'ZOOKEEPER-3701': 'an abandoned write stays on one server',
  'ZOOKEEPER-3863': 'a session that only one server knows',
  'ZOOKEEPER-4466': 'a persistent watch ends with a read',
  'ZOOKEEPER-4471': 'removing one watch removes others',
  'ZOOKEEPER-4712': 'an abandoned write stays on one server',
  'epoch-frozen-before-file': 'no start after a disk error',
  'first-snapshot-not-fsynced': 'no start of a new server after a power loss',
  'best-vote-never-repeated': 'an election does not end, because the best vote is not repeated',
  'joins-by-next-config': 'a voter stays outside while members change',
  'newer-epoch-ignored': 'a server is refused after failed elections',
  'reconfig-behind-commit': 'a new member goes by the old member list',
  'snapshot-overwrites-its-like': 'no start after a power loss',
  'ZOOKEEPER-1653': 'no start after a kill',
  'ZOOKEEPER-2172': 'a new member goes by the old member list',
  'ZOOKEEPER-2212': 'a new voter does not vote',
  'ZOOKEEPER-2307': 'no start after a disk error',
  'ZOOKEEPER-2332': 'no start after a full disk',
  'ZOOKEEPER-2959': 'an election fails beside observers',
  'ZOOKEEPER-3056': 'no start after an upgrade',
  'ZOOKEEPER-2623': 'one odd request ends the quorum for good',
  'torn-middle-refused': 'no start after a power loss',
  'ZOOKEEPER-4394': 'a server fails as it rejoins, and tries again',
  'ZOOKEEPER-4508': 'a client never learns that its session is over',
  'ZOOKEEPER-4685': 'a new leader gives up, and is elected again',
};

/** Names of the groups of defects: one as a heading, one as the predicate after a number of defects. */
export const HARM_WORDS: Readonly<Record<Exclude<Harm, 'none'>, { readonly heading: string; readonly does: string }>> = {
  'lost-data': {
    heading: 'Lost data: a write that a client was told is done is gone, or a server lacks it for good',
    does: 'lose data',
  },
  'wrong-answers': {
    heading: 'Wrong answers: clients read, hear or hold what they should not',
    does: 'give wrong answers',
  },
  standstill: {
    heading: 'Standstill: a server does not start or join, or calls hang',
    does: 'stop a server or calls',
  },
  small: { heading: 'Small', does: 'are small' },
};

export const RELEASE_WORDS = {
  question: 'Can it lose data?',
  yes: 'yes:',
  no: 'not by a known defect:',
  columns: ['zablab run bugs/', 'what happens', 'how often'],
  open: 'open',
  notInProduction: 'Not in production',
  onlyBy: { 'testing-flag': "only with a flag for ZooKeeper's tests", model: 'only in the model' },
  upgrade: (from: string, to: string, repairs: string, keeps: string, brings: string): string =>
    `An upgrade from ${from} to ${to} repairs ${repairs}, keeps ${keeps}, and brings ${brings}.`,
  sum: (all: number, worst: number): string => (worst === 0 ? String(all) : `${all} defects (${worst} that lose data)`),
  nothing: 'none',
  legend: (version: string): string =>
    `Below a release: where the defect is repaired, "open" if nowhere yet, "-" if the release does not have it. How often: finds in a million runs of \`zablab hunt\` with this defect alone switched on, measured with version ${version}; "<": no find yet. No scenario shows a defect in brackets. --all has a line for each defect.`,
  overview: 'Known defects of each release',
  overviewColumns: ['release', 'lose data', 'give wrong answers', 'stop a server or calls', 'are small'],
  more: 'zablab releases 3.8.0 3.9.4 names them, and says what an upgrade brings.',
} as const;
