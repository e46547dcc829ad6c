name: A write that a client saw survives although no follower got UPTODATE
about: >-
  Restates DIFFSyncConsistencyTest.testInconsistentDueToUncommittedLog.
preset: master
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stop: s1, s2
  - until: s1, s2 are down
  - alice: create /a
    expect: CONNECTIONLOSS
  - check: s3 has synced 1.2
  - hold: { type: UPTODATE, times: 2 }
  - start: s1, s2
  - until: s3 serving
  - until: alice is connected
  - alice: stat /a
    expect: ok
  - kill: all
  - start: s1, s2
  - until: leader elected
expect:
  - leader is not s3
  - /a exists on leader
