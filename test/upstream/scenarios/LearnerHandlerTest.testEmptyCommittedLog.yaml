name: Servers that are ahead, level, and empty get TRUNC, DIFF, and SNAP
about: >-
  Restates LearnerHandlerTest.testEmptyCommittedLog in part. The committed log isn't quite empty.
preset: master
ensemble: { servers: 5, snapshotSizePermille: -1, commitLogCount: 1 }
clients:
  - { name: alice, servers: s5 }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - alice: create /a
    expect: ok
  - until: all has synced 1.2
  - isolate: s5, alice
  - alice: create /lost
    async: true
    expect: CONNECTIONLOSS
  - until: s5 has synced 1.3
  - kill: all
  - wipe: s1
  - heal
  - start: s2, s3, s4
  - until: leader elected
  - start: s1, s5
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s5, mode: TRUNC, zxid: 1.2 }
  - trace: { note: sync-plan, sid: s2, mode: DIFF, zxid: 1.2, proposals: 0 }
  - trace: { note: sync-plan, sid: s1, mode: SNAP }
