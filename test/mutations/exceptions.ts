// Bugs that lack a scenario or a mutation, each with the reason. An outdated entry fails the tests.

/** Mutations that no scenario in scenarios/bugs demonstrates. */
export const WITHOUT_SCENARIO: Readonly<Record<string, string>> = {
  'ZOOKEEPER-4508':
    'a client that never gives up fails all its calls all the same: no property asks what it tells its application',
  'ZOOKEEPER-4921': 'no property says how long a client without a session must keep trying',
  'ZOOKEEPER-4471':
    'what a watcher type removes is what the client was promised by the release: only I-REF compares it with master',
  'ZOOKEEPER-4475': 'no property asks which of the watchers of one client is told',
  'ZOOKEEPER-4655': 'no property reads the zxid of an event: clients do not count it as seen (CLI-08)',
  'ZOOKEEPER-4799': 'only I-REF asks who must not be told, and test/properties/boundaries has that scenario',
  'ZOOKEEPER-2590': 'what exists tells without READ is true: no property asks who may know it',
  'set-watches-unchecked': 'what a restored watch tells without READ is true: no property asks who may know it',
  'delete-container-unchecked': 'no client library sends deleteContainer',
  'ZOOKEEPER-5091': 'no property reads what wchs counts',
  'read-only-needs-local-sessions': 'no property promises an answer while there is no quorum',
  'ZOOKEEPER-4728': 'the modeled half of it only lets a server lead that otherwise could not',
  'release-3.8.0': 'a name that no property reads',
  'init-limit-until-uptodate': 'a longer wait breaks no promise: generations.slow.test.ts compares the releases',
  'ZOOKEEPER-4026': 'what a create in a multi makes and tells is what the release says: no property compares releases',
  'ZOOKEEPER-4240': 'who may be named in an ACL is what the release says: no property compares releases',
  'ZOOKEEPER-3534': 'no property counts notifications: scenarios/releases/zookeeper-3534.yaml tells its story',
  'ZOOKEEPER-4743': 'a version wraps after 2^32 changes of one node',
  'ZOOKEEPER-4915': 'a container that stays is no broken promise',
  'delete-container-undecoded': 'clients send no deleteContainer',
  'reconfig-without-header': 'clients send nothing that cannot be read',
};

/** Bugs in ZooKeeper's master branch that don't show in their scenario, each with the other bugs in master that mask it. */
export const HIDDEN_IN_MASTER: Readonly<Record<string, readonly string[]>> = {
  // The leader takes a snapshot when it begins to lead, which undoes the effect of the stray write.
  'truncation-across-epochs': ['ZOOKEEPER-1549', 'snapshot-overwrites-its-like'],
};

/** Properties that no scenario violates. */
export const UNBROKEN: Readonly<Record<string, string>> = {
  'I-SYNC': 'no release promises it: scenarios/failures/stale-sync.yaml breaks it without a mutation (ZOOKEEPER-1675)',
  'I-RULE': 'only hunts check it by default, and a scenario of a bug shows the harm instead',
  'I-SPEC': 'only hunts check it by default, and test/spec/bugs.slow.test.ts checks the scenarios against it',
  'I-WORK': 'only hunts check it by default, and test/search/hunt/acceptance.slow.test.ts breaks it',
  'I-APP': "an application's own mistakes violate it, as in test/programs",
  'I-TIME': 'only hunts check it by default, and test/properties/leader-timeouts.test.ts breaks it',
  'I-LEASE': 'only hunts check it by default, and test/properties/session-promises.ts breaks it',
  'I-PREM': 'only hunts check it by default, and test/properties/fix-premises.slow.test.ts breaks it',
};

/** Decision points that no mutation changes, with their purpose. */
export const UNEDITED: Readonly<Record<string, string>> = {
  'zab.containsQuorum': 'a student of lab 1 writes it',
  'zab.savesAcceptedEpoch': 'the Hunt page offers it',
  'zab.refusesOlderEpoch': 'the Hunt page offers it',
  'zab.commitsWithoutOldQuorum': 'a test shows that this alternative to stepping down loses writes',
  'zab.planSync': 'a student of lab 3 writes it',
  'zab.followerFsyncsBeforeAck': 'the Hunt page offers it',
  'client.acquires': 'a student of lab 4 writes it',
  'client.releases': 'a student of lab 4 writes it',
  'client.writesGuarded': 'a student of lab 4 writes it',
};
