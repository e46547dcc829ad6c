# yaml-language-server: $schema=../scenario.schema.json
name: Follower doesn't fsync its snapshot after TRUNC, losing committed writes
about: >
  After a TRUNC, a server keeps the transactions sent before NEWLEADER only in memory and in a snapshot that it doesn't fsync. It acks the leader,
  logs more writes, and loses power. It restarts with the newest zxid but without a write in the middle, and wins the election. The fix is to fsync
  that snapshot before acking NEWLEADER.
timing: simple
mutations: trunc-snapshot-not-fsynced
clients:
  - name: alice
    servers: s3
  - name: bob
    servers: s2
script:
  - until: all serving
  - alice: create /a before
  - bob: get /a
  - until: all has synced 1.3
  - cut: [s3 > s1, s3 > s2]
  - alice: set /a alone
    async: true
  - until: s3 has synced 1.4
  - kill: s1,s2,s3
  - heal:
  - start: s1,s2
  - until: s1,s2 serving
    within: 10s
  - until: bob is connected
    within: 10s
  - stall: { server: s2, thread: CommitProcessor }
  - bob: set /a one
    async: true
  - until: s2 noted committed zxid=2.1
  - start: s3
  - until: s3 noted delivered zxid=2.1 via=sync
    within: 10s
  - unstall: { server: s2, thread: CommitProcessor }
  - until: s3 serving
    within: 30s
  # Only s2 and s3 have the second write of the epoch.
  - hold: { type: PROPOSAL, from: s2, to: s1, zxid: 2.2 }
  - bob: set /a two
  - until: s2,s3 has synced 2.2
  - power-loss: s3
  - kill: s2
  - kill: s1
  - start: s1,s3
  - until: leader elected
    within: 10s
expect:
  - violates: [I-REC, I-LOSS]
