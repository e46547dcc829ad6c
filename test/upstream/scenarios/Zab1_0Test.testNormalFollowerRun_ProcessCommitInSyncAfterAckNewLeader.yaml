name: A follower commits a proposal that was pending at NEWLEADER
about: >-
  Restates Zab1_0Test.testNormalFollowerRun_ProcessCommitInSyncAfterAckNewLeader in part. A simulated peer stands in for the
  scripted one, and the packets' fields aren't checked.
preset: master
clients:
  - { name: alice, servers: s3 }
start: none
script:
  - start: s2, s3, alice
  - until: alice is connected
  - alice: create /a one
    expect: ok
  - hold: { type: ACK, from: s2 }
  - alice: set /a two
    async: true
    expect: ok
  - until: s3 has synced 1.3
  - hold: { type: ACK, from: s1 }
  - start: s1
  - until: FOLLOWERINFO from s1 to s3 in flight
  - check: [s1 has acceptedEpoch 0, s1 has currentEpoch 0]
  - until: ACKEPOCH from s1 to s3 in flight
  - check: [s1 has acceptedEpoch 1, s1 has currentEpoch 0]
  - until: ACK from s1 to s3 in flight
  - check: [s1 has acceptedEpoch 1, s1 has currentEpoch 1]
  - check: /a = one on s1
  - release: { type: ACK, from: s2 }
  - wait: 100ms
  - release: { type: ACK, from: s1 }
  - until: /a = two on s1
  - wait: 100ms
  - stop: s2, s3
  - until: s2, s3 are down
  - power-loss: s1
  - start: s1
  - until: s1 noted recovered
  - check: /a = two on s1
expect:
  - trace: { note: left-role, why: bad-packet }
    times: 0
  - trace: { note: learner-acked-newleader, at: s1 }
    times: 1
