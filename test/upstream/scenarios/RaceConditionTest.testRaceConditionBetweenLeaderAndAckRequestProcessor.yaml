name: A leader that loses its followers during a write steps down and serves again
about: >-
  Restates RaceConditionTest.testRaceConditionBetweenLeaderAndAckRequestProcessor in part. A stalled SyncThread stands in for the
  request that the test injects during shutdown.
preset: master
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stall: { server: s3, thread: SyncThread, for: 3s }
  - alice: create /a
    async: true
  - isolate: s3, alice
  - until: s3 is not LEADING
    within: 15s
  - heal
  - until: s3 serving
    within: 30s
