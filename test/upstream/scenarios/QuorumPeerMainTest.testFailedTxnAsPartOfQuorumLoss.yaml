name: A deposed leader's uncommitted write stays invisible, even after a restart
about: >-
  Restates QuorumPeerMainTest.testFailedTxnAsPartOfQuorumLoss.
preset: master
clients:
  - { name: alice, servers: s1, timeout: 30s }
  - { name: bob, servers: s2, timeout: 30s }
  - { name: carol, servers: s3, timeout: 30s }
script:
  - until: all serving
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - stop: all
  - until: all are down
  - start: all
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - stop: s1, s2
  - until: s1, s2 are down
  - carol: create /lost
    async: true
    expect: CONNECTIONLOSS
  - until: s3 has synced 2.1
  - pause: s3
  - start: s1, s2
  - until: s1, s2 serving
  - open: alice
  - alice: stat /lost
    expect: NONODE
  - resume: s3
  - until: s3 is FOLLOWING
  - until: all serving
  - check: /lost missing on all
  - stop: s3
  - until: s3 is down
  - start: s3
  - until: all serving
expect:
  - /lost missing on all
  - leader is not s3
