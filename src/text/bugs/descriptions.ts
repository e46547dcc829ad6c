/**
 * Text for the bug catalog. A mutation (an injected bug) that has a scenario takes its title and symptom from it; the
 * others have them here. This file also lists the bugs that have no mutation, each with the reason.
 */

import { EDITED_MEMBERS_BUG, SILENT_HOST_BUG } from './warned-bugs.ts';

interface MutationText {
  readonly title: string;
  /** Effect that a user would notice. */
  readonly symptom: string;
}

/** Titles and symptoms of the mutations that have no scenario, keyed by mutation ID. */
export const MUTATION_TEXT: Readonly<Record<string, MutationText>> = {
  'vote-without-epoch': {
    title: 'Election ignores the epoch, losing committed writes',
    symptom:
      'Servers elect the candidate with the highest zxid, whatever its epoch, and can lose writes that a newer epoch committed.',
  },
  'ZOOKEEPER-4508': {
    title: 'ZOOKEEPER-4508: Client never reports an expired session while disconnected',
    symptom:
      "A client that can't reach any server fails every call, but never tells its application that the session has expired.",
  },
  'ZOOKEEPER-4921': {
    title: 'ZOOKEEPER-4921: New client stops trying to connect if the ensemble starts late',
    symptom:
      "A new client that can't reach a server within 4/3 of its timeout reports an expired session, although it never had one.",
  },
  'ZOOKEEPER-4471': {
    title: 'ZOOKEEPER-4471: Removing data watches also removes persistent watches',
    symptom:
      'A client that removes its data watches on a znode loses its persistent watches too. The server also rejects requests to check or remove only persistent watches.',
  },
  'ZOOKEEPER-4475': {
    title: 'ZOOKEEPER-4475: Recursive watch receives NodeChildrenChanged events',
    symptom:
      'A persistent recursive watch reports changes to a list of children, although the documentation says it never does.',
  },
  'ZOOKEEPER-4655': {
    title: 'ZOOKEEPER-4655: Watch event omits the zxid that triggered it',
    symptom: "A client can't tell which change fired its watch.",
  },
  'ZOOKEEPER-4799': {
    title: 'ZOOKEEPER-4799: Server sends watch events without checking the ACL',
    symptom:
      'A client without READ permission on a znode learns of its changes through a watch that it set before the znode existed.',
  },
  'ZOOKEEPER-2590': {
    title: 'ZOOKEEPER-2590: Server answers exists without checking the ACL',
    symptom:
      "A client without READ permission on a znode can use `exists` to learn that it's there and when it changed.",
  },
  'set-watches-unchecked': {
    title: 'Server restores watches without checking the ACL',
    symptom: 'A client without READ permission on a znode learns of its changes when it reconnects.',
  },
  'delete-container-unchecked': {
    title: 'Server accepts deleteContainer from clients without checking the ACL',
    symptom: 'A client without DELETE permission can delete a znode that has no children.',
  },
  'ZOOKEEPER-5091': {
    title: 'ZOOKEEPER-5091: Server counts a connection whose last watch has fired',
    symptom: '`wchs` and `wchc` report connections that watch nothing.',
  },
  'read-only-needs-local-sessions': {
    title: 'Read-only server refuses new clients unless local sessions are enabled',
    symptom: 'Without localSessionsEnabled, a client can never open a session on a server in read-only mode.',
  },
  'ZOOKEEPER-4728': {
    title: "ZOOKEEPER-4728: Leader doesn't look up its own name again",
    symptom:
      "A server can lead after its name stops resolving. If the name didn't resolve at startup, a real one can never lead, which isn't modeled.",
  },
  'release-3.8.0': {
    title: 'Server reports its version as 3.8.0',
    symptom: "This isn't a bug. It makes a server identify itself as 3.8.0.",
  },
  'init-limit-until-uptodate': {
    title: 'Learner waits up to initLimit for UPTODATE',
    symptom: "This isn't a bug. Later releases wait only syncLimit once they've acked NEWLEADER.",
  },
  'ZOOKEEPER-4026': {
    title: 'ZOOKEEPER-4026: Server treats create2 in a multi as a plain create',
    symptom:
      'In a multi, the server infers the request type from the create mode, so it replies as if the client had sent a different request.',
  },
  'ZOOKEEPER-4240': {
    title: 'ZOOKEEPER-4240: Server rejects IPv6 addresses in ACLs',
    symptom: 'The server rejects an ACL with an IPv6 address as invalid.',
  },
  'ZOOKEEPER-4743': {
    title: 'ZOOKEEPER-4743: Znode version overflows to -1, disabling version checks',
    symptom: 'After 2^32 changes, a version reaches -1, which means any version.',
  },
  'ZOOKEEPER-4915': {
    title: 'ZOOKEEPER-4915: Server never deletes containers that were never used',
    symptom: 'A container that has never had a child stays forever.',
  },
  'ZOOKEEPER-3534': {
    title: "ZOOKEEPER-3534: Observer and voter answer each other's notifications endlessly",
    symptom:
      'An observer and a leaderless voter (or two non-voters) send each other notifications as fast as they can.',
  },
  'delete-container-undecoded': {
    title: 'Server misreads the path in a deleteContainer request',
    symptom: 'The server treats the whole request body, including the length prefix, as the path.',
  },
  'reconfig-without-header': {
    title: 'Malformed reconfig request hangs its session',
    symptom: "After a reconfig request that the leader can't decode, the session never gets another reply.",
  },
};

/** An upstream report of a bug that Zablab doesn't model. */
interface UnmodeledReport {
  readonly issue: number;
  readonly title: string;
  /** Affected releases, in the format of `Mutation.versions`. Empty if other bugs' mutations cover it. */
  readonly versions: string;
}

/** Cataloged bug that no mutation reproduces. */
interface UnmodeledBug {
  readonly slug: string;
  readonly reports: readonly UnmodeledReport[];
  readonly reason: string;
}

export const UNMODELED_BUGS: readonly UnmodeledBug[] = [
  {
    slug: 'log-async-before-ack and epoch-before-history',
    reports: [{ issue: 4785, title: 'Follower loses transactions in a race during a DIFF', versions: '' }],
    reason: "it's the combination of ZOOKEEPER-4646 and ZOOKEEPER-4643, not a separate bug",
  },
  {
    slug: 'readonly-zxid',
    reports: [
      { issue: 3526, title: "Read-only server's low zxids can truncate committed writes", versions: '3.4.0-3.6.4' },
    ],
    reason:
      "it depends on ZOOKEEPER-3863 and was fixed with it in 3.7.0. Real read-only servers gave their clients' sessions low zxids, and simulated ones assign none",
  },
  {
    slug: 'disloyal-voter',
    reports: [
      { issue: 3109, title: 'Leader waits out initLimit for a voter that changed its vote', versions: '3.4.0-3.5.10' },
    ],
    reason:
      'the fix is off unless zookeeper.leader.maxTimeToWaitForEpoch is set (ELEC-08, DISC-30), so master waits as long as earlier releases',
  },
  {
    slug: 'blocking-election-connect',
    reports: [SILENT_HOST_BUG],
    reason:
      'every preset connects in the background, as the fixed releases do. A run in which an affected one tries a silent host gets a warning',
  },
  {
    slug: 'local-session-upgrade-race',
    reports: [
      { issue: 3471, title: 'Upgrading a local session can orphan ephemeral znodes', versions: '3.5.0-3.5.10' },
      { issue: 2725, title: "Ephemeral create in a multi doesn't upgrade a local session", versions: '3.5.0-3.5.3' },
    ],
    reason: "local sessions are modeled as they've worked since 3.6.0, which includes this fix",
  },
  {
    slug: 'acl-missing-on-replay',
    reports: [
      {
        issue: 3306,
        title: 'ACL cache loses an entry after a SNAP, blocking a znode',
        versions: '3.4.9-3.4.14, 3.5.2-3.5.10',
      },
      {
        issue: 4689,
        title: 'ACL cache loses an entry after a restart, blocking a znode',
        versions: '3.4.9-3.4.14, 3.5.2-3.10.0',
      },
      {
        issue: 4846,
        title: "Server can't load its database because an ACL is missing",
        versions: '3.8.4, 3.9.2-3.9.3',
      },
    ],
    reason:
      "each simulated znode holds its own ACL, so there's no ACL cache for a fuzzy snapshot to get out of step with. The missing-parent case is ZOOKEEPER-1573",
  },
  {
    slug: 'acl-cache-locked-by-snapshot',
    reports: [
      {
        issue: 3531,
        title: 'Leader hangs when a snapshot stalls while holding the ACL cache',
        versions: '3.4.9-3.4.14, 3.5.2-3.5.10',
      },
    ],
    reason: 'simulated servers have no ACL cache or lock, so they keep committing while a snapshot stalls',
  },
  {
    slug: 'removed-leader-keeps-committing',
    reports: [],
    reason:
      "it's harmless. The next leader learns that it's taking over only after it has logged all of the old leader's proposals, and whatever the old leader still commits has a quorum of the new members",
  },
  {
    slug: 'edited-members',
    reports: [EDITED_MEMBERS_BUG],
    reason:
      'every preset treats edited members as the fixed releases do. A script that edits them on an affected preset gets a warning',
  },
  {
    slug: 'follower-accepts-old-leader',
    reports: [],
    reason:
      "a server connects only to the leader that a quorum names, and a quorum in a newer epoch doesn't name the old leader, so the case that the LEADERINFO check guards against never occurs",
  },
  {
    slug: 'serve-at-newleader',
    reports: [],
    reason:
      'a leader validates a session only after a quorum has acked NEWLEADER, so no client can read earlier unless local sessions are enabled',
  },
];
