name: A server stops promptly during a long election
about: >-
  Restates QuorumPeerMainTest.testQuorumPeerExitTime.
preset: master
ensemble: { servers: 2 }
start: none
script:
  - start: s1
  - wait: 30s
  - stop: s1
  - until: s1 is down
    within: 3s
