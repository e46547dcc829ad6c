# yaml-language-server: $schema=../scenario.schema.json
name: Old voters advance the epoch during a reconfig, losing the new voters' writes
about: >
  s4 replaces s1, and every server crashes before the followers learn that this has committed. They elect s2 twice. s4 never gets through to it, but s1 is
  enough for s2 to save epochs 2 and 3. Later s3 and s4 commit a write in an epoch 2 of their own. s2 then wins with its higher saved epoch, and the write is lost.
  The fix is to wait until a quorum of the new voters has accepted the epoch too.
timing: simple
mutations: epoch-by-old-voters
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3 }
  - { name: bob, servers: s3, start: false }
script:
  - until: all serving
  - add: s4
  - until: all serving
  - alice: create /a
  - wait: 10ms
  - hold: { type: COMMITANDACTIVATE, times: 3 }
  - alice: reconfig -remove 1 -add server.4=s4:2888:3888;2181
  - wait: 10ms
  - kill: [s1, s2, s3, s4]
  - hold: { type: FOLLOWERINFO, from: s4, to: s2 }
    for: 4s
  - start: [s1, s2, s4]
  - wait: 2s
  - kill: [s1, s2, s4]
  - start: [s1, s2, s4]
  - wait: 2s
  - kill: [s1, s2, s4]
  - start: [s3, s4]
  - until: s3, s4 serving
  - start: bob
  - bob: create /b
  - kill: s3
  - start: s2
  - wait: 10s
expect:
  - violates: I-LOSS
