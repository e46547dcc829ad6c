name: A follower keeps a DIFF although its request processors never ran
about: >-
  Restates DIFFSyncTest.testTxnLoss_FailToPersistAndCommitTxns in part. Stalled threads and a kill stand in for processors that drop
  their input.
preset: master
clients:
  - { name: alice, servers: s3 }
  - { name: bob, servers: s1, start: false }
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
  - stall: { server: s1, thread: SyncThread }
  - stall: { server: s1, thread: CommitProcessor }
  - until: s1 serving
  - check: leader is s3
  - kill: s1, s3
  - start: s1, s2
  - until: s1, s2 serving
  - check: leader is s1
  - start: bob
  - until: bob is connected
  - bob: create /c
    expect: ok
  - start: s3
  - until: all serving
expect:
  - /a exists on all
  - /b exists on all
  - /c exists on all
