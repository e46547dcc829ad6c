name: A DIFF to the only follower takes just one new epoch
about: >-
  Restates DIFFSyncTest.testLeaderShutdown_AckProposalBeforeAckNewLeader.
preset: master
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - alice: create /a
    expect: ok
  - stop: s1
  - until: s1 is down
  - alice: create /b
    expect: ok
  - stop: s2
  - until: s2 is down
  - until: s3 is LOOKING
  - start: s1
  - until: s1 serving
  - until: alice is connected
  - alice: create /c
    expect: ok
  - check: [s1 has acceptedEpoch 2, s1 has currentEpoch 2]
  - check: [s3 has acceptedEpoch 2, s3 has currentEpoch 2]
expect:
  - 2.1 in log of s1, s3
  - 2.2 not in log of s1, s3
