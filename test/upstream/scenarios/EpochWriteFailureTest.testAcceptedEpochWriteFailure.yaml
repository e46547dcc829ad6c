name: A server that can't write its epoch doesn't join
about: >-
  Restates EpochWriteFailureTest.testAcceptedEpochWriteFailure.
preset: master
clients:
  - { name: alice, servers: s1 }
start: none
script:
  - start: s1, s2, alice
  - until: alice is connected
  - alice: create /a
    expect: ok
  - network: { latency: 50ms }
  - start: s3
  - until: s3 is FOLLOWING
  - disk: { server: s3, full: true }
  - wait: 15s
  - check: s3 not serving
  - check: [s3 has acceptedEpoch 0, s3 has currentEpoch 0]
