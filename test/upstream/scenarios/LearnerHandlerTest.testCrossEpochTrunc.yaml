name: A follower with a write from an epoch that the leader's log lacks gets a SNAP
about: >-
  Restates LearnerHandlerTest.testCrossEpochTrunc in part. The epochs are lower, and the leader's committed log isn't empty.
preset: master
clients:
  - { name: alice, servers: s1, timeout: 30s }
  - { name: bob, servers: s2, timeout: 30s }
  - { name: carol, servers: s3, timeout: 30s }
script:
  - until: all serving
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - stop: all
  - until: all are down
  - start: all
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - stop: s1, s2
  - until: s1, s2 are down
  - carol: create /lost
    expect: CONNECTIONLOSS
  - check: 2.1 in log of s3
  - stop: s3
  - until: s3 is down
  - start: s1, s2
  - until: alice is connected
  - alice: create /a
    expect: ok
  - stop: s1, s2
  - until: s1, s2 are down
  - start: s1, s2
  - until: s1, s2 serving
  - start: s3
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s3, peerLastZxid: 2.1, mode: SNAP }
