name: A DIFF from the log on disk also works in epoch 15
about: >-
  Restates LearnerHandlerTest.testTxnLogWithNegativeZxid in part. It leaves out the TRUNC, which needs a log that skips a zxid.
preset: master
ensemble: { commitLogCount: 2 }
clients:
  - { name: alice, servers: s3 }
start: none
script:
  - repeat: 14
    do:
      - start: s2, s3
      - until: s2, s3 serving
      - kill: s2, s3
  - start: s2, s3
  - until: leader is s3
  - start: s1
  - until: all serving
  - start: alice
  - until: alice is connected
  - repeat: 2
    do:
      - alice: create /a$it
        expect: ok
  - until: s1 has synced 15.3
  - stop: s1
  - until: s1 is down
  - repeat: 4
    do:
      - alice: create /b$it
        expect: ok
  - start: s1
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s1, mode: DIFF, zxid: 15.7, proposals: 4 }
