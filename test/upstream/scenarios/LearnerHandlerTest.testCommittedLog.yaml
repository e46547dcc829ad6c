name: A follower within the committed log gets a DIFF, and one before it a SNAP
about: >-
  Restates LearnerHandlerTest.testCommittedLog in part. It leaves out the TRUNC, which needs a log that skips a zxid.
preset: master
ensemble: { servers: 5, commitLogCount: 3, snapshotSizePermille: -1 }
clients:
  - { name: alice, servers: s5 }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - stop: s1
  - until: s1 is down
  - repeat: 6
    do:
      - alice: create /a$it
        expect: ok
  - until: s2 has synced 1.7
  - stop: s2
  - until: s2 is down
  - repeat: 2
    do:
      - alice: create /b$it
        expect: ok
  - start: s1, s2
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s2, mode: DIFF, zxid: 1.9, proposals: 2 }
  - trace: { note: sync-plan, sid: s1, mode: SNAP }
