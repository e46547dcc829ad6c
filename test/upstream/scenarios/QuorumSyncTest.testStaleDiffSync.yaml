name: A server that caught up by DIFF passes all of it on as the leader
about: >-
  Restates QuorumSyncTest.testStaleDiffSync.
preset: master
ensemble: { servers: 5 }
clients:
  - { name: alice, servers: s5 }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - stop: s3
  - until: s3 is down
  - repeat: 10
    do:
      - alice: create /a$it
        expect: ok
  - stop: s4
  - until: s4 is down
  - repeat: 10
    do:
      - alice: create /b$it
        expect: ok
  - start: s4
  - until: s4 serving
  - alice: close
    expect: ok
  - wait: 100ms
  - repeat: 10
    do:
      - check: [/a$it exists on s4, /b$it exists on s4]
  - stop: s5
  - until: s5 is down
  - start: s3
  - until: s3 serving
  - repeat: 10
    do:
      - check: [/a$it exists on s3, /b$it exists on s3]
