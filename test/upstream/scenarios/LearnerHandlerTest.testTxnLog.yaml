name: A DIFF starts in the log on disk and continues in the committed log
about: >-
  Restates LearnerHandlerTest.testTxnLog in part. It leaves out the TRUNC, which needs a log that skips a zxid.
preset: master
ensemble: { commitLogCount: 2 }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - repeat: 2
    do:
      - alice: create /a$it
        expect: ok
  - until: s1 has synced 1.3
  - stop: s1
  - until: s1 is down
  - repeat: 4
    do:
      - alice: create /b$it
        expect: ok
  - start: s1
  - until: all serving
expect:
  - trace: { note: sync-plan, sid: s1, mode: DIFF, zxid: 1.7, proposals: 4 }
