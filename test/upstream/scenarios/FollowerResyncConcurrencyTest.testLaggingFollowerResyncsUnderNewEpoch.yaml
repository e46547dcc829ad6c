name: An empty server catches up in an epoch that has no writes yet
about: >-
  Restates FollowerResyncConcurrencyTest.testLaggingFollowerResyncsUnderNewEpoch.
preset: master
clients:
  - { name: alice, servers: s1 }
start: none
script:
  - start: s1, s2, alice
  - until: alice is connected
  - alice: create /a
    expect: ok
  - alice: close
    expect: ok
  - stop: s1, s2
  - until: s1, s2 are down
  - start: s1, s2
  - until: s1, s2 serving
  - start: s3
  - until: all serving
expect:
  - /a exists on all
