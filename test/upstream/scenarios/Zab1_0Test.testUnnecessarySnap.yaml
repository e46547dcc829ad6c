name: A follower that is level with a restarted leader gets a DIFF
about: >-
  Restates Zab1_0Test.testUnnecessarySnap in part. A simulated peer stands in for the scripted one, and the packets' fields aren't
  checked.
preset: master
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - alice: create /a
    expect: ok
  - until: all has synced 1.2
  - stop: all
  - until: all are down
  - start: s1, s3
  - until: LEADERINFO from s3 to s1 in flight
  - check: [s3 has acceptedEpoch 2, s3 has currentEpoch 1]
  - until: DIFF from s3 to s1 in flight
expect:
  - trace: { note: sync-plan, mode: SNAP }
    times: 0
