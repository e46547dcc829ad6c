name: Each of two servers takes a write
about: >-
  Restates QuorumPeerMainTest.testQuorum in part. The default limits of session timeouts aren't checked.
preset: master
ensemble: { servers: 2 }
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - until: alice is connected
  - until: bob is connected
  - alice: create /a one
    expect: ok
  - alice: get /a
    expect: one
  - bob: create /b two
    expect: ok
  - bob: get /b
    expect: two
  - stop: all
  - until: all are down
