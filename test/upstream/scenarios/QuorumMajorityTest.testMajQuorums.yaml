name: A commit needs a majority of the voters, whatever the observers do
about: >-
  Restates QuorumMajorityTest.testMajQuorums in part. It leaves out five voters, forged acks, and JMX.
preset: master
ensemble: { servers: 3, observers: 2 }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: all has synced 1.1
  - wait: 100ms
  - hold: { type: ACK, from: s1 }
  - hold: { type: ACK, from: s2 }
  - alice: create /a
    async: true
    expect: ok
  - wait: 1s
  - check: /a missing on all
  - release: { type: ACK, from: s2 }
  - until: /a exists on s3
    within: 1s
