name: A later epoch or zxid beats a higher server ID
about: >-
  Restates FLEPredicateTest.testPredicate in part. Elections stand in for three of the four comparisons. The fourth has a server
  outside the ensemble.
preset: master
# The bug needs one order of votes, which seed 1 has with simple timing.
timing: simple
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: all has synced 1.1
  - stop: s3
  - until: s3 is down
  - until: new leader
  - until: s1, s2 serving
  - check: leader is s2
  - stop: s1, s2
  - until: s1, s2 are down
  - start: s1, s3
  - until: s1, s3 serving
  - check: leader is s1
  - start: s2
  - until: all serving
  - until: alice is connected
  - stop: s3
  - until: s3 is down
  - alice: create /a
    expect: ok
  - stop: s1, s2
  - until: s1, s2 are down
  - start: s2, s3
  - until: leader elected
expect:
  - leader is s2
