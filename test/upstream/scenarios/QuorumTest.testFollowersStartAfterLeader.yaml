name: A bare quorum serves again after its leader restarts
about: >-
  Restates QuorumTest.testFollowersStartAfterLeader.
preset: master
clients:
  - { name: alice, servers: s1 }
start: none
script:
  - start: s1, s2
  - until: s1, s2 serving
  - check: leader is s2
  - stop: s2
  - until: s2 is down
  - start: s2, alice
  - until: alice is connected
    within: 30s
