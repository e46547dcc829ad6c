name: An observer stores a SNAP before it acks, and then logs what it is told
about: >-
  Restates Zab1_0Test.testNormalObserverRun in part. A simulated peer stands in for the scripted one, and the packets' fields aren't
  checked.
preset: master
ensemble: { servers: 3, observers: 1 }
clients:
  - { name: alice, servers: s3 }
start: none
script:
  - start: s2, s3, alice
  - until: alice is connected
  - alice: create /a one
    expect: ok
  - start: s4
  - until: OBSERVERINFO from s4 to s3 in flight
  - check: [s4 has acceptedEpoch 0, s4 has currentEpoch 0]
  - until: ACKEPOCH from s4 to s3 in flight
  - check: [s4 has acceptedEpoch 1, s4 has currentEpoch 0]
  - until: ACK from s4 to s3 in flight
  - check: [s4 has acceptedEpoch 1, s4 has currentEpoch 1]
  - check: /a = one on s4
  - alice: set /a two
    expect: ok
  - until: /a = two on s4
  - wait: 100ms
  - stop: s2, s3
  - until: s2, s3 are down
  - power-loss: s4
  - start: s4
  - until: s4 noted recovered
  - check: /a = two on s4
expect:
  - order: [{ note: snapshot-done, zxid: 1.2, at: s4 }, { note: learner-acked-newleader, mode: SNAP, at: s4 }]
