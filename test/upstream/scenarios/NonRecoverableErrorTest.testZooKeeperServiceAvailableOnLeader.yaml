name: The ensemble recovers after the leader's fsync fails
about: >-
  Restates NonRecoverableErrorTest.testZooKeeperServiceAvailableOnLeader in part. The failure of the write isn't checked, because
  the test also swaps the leader's database for an empty one.
preset: master
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - alice: create /a
    expect: ok
  - wait: 100ms
  - disk: { server: s3, fail: fsync }
  - alice: create /b
    async: true
  - until: s3 has currentEpoch 2
    within: 10s
  - until: all serving
  - until: alice is connected
  - alice: create /c
    expect: /c
