name: A new leader sends a SNAP to an empty server, and an empty DIFF to one at the epoch's start
about: >-
  Restates LearnerHandlerTest.testNewEpochZxid in part. It leaves out the follower at 1.0, which needs a transaction of epoch 0.
preset: master
clients:
  - { name: alice, servers: s3 }
start: none
script:
  - start: s2, s3, alice
  - until: alice is connected
  - alice: create /a one
    expect: ok
  - stop: s2, s3
  - until: s2, s3 are down
  - start: s2, s3
  - until: s2, s3 serving
  - start: s1
  - until: all serving
  - stop: s1
  - until: s1 is down
  - start: s1
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s1, mode: SNAP }
    times: 1
  - trace: { note: sync-plan, sid: s1, mode: DIFF, peerLastZxid: '2.0', zxid: '2.0', proposals: 0 }
