name: A follower whose SNAP was interrupted keeps its data through a restart
about: >-
  Restates QuorumPeerMainTest.testDiffSyncAfterSnap.
preset: master
ensemble: { commitLogCount: 3, snapshotSizePermille: -1 }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stop: s1
  - until: s1 is down
  - repeat: 10
    do:
      - alice: create /a$it
        expect: ok
  - hold: { type: NEWLEADER, to: s1 }
  - start: s1
  - until: s1 noted snapshot-installed
  - break: { between: s1 - s3, port: quorum, keep: [0, 0] }
  - until: all serving
  - repeat: 10
    do:
      - check: /a$it exists on s1
  - alice: create /a11
    expect: ok
  - wait: 500ms
  - stop: s1
  - until: s1 is down
  - start: s1
  - until: all serving
  - repeat: 11
    do:
      - check: /a$it exists on s1
