name: Closing a session during its upgrade on the leader leaves no ephemeral znode
about: >-
  Restates SessionUpgradeQuorumTest.testCloseSessionWhileUpgradeOnLeader.
preset: master
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true, request_throttle_max_requests: 100 }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stall: { server: s3, thread: RequestThrottler, for: 200ms }
  - alice: create -e /e
    async: true
  - alice: close
    expect: ok
  - open: alice
  - alice: stat /e
    expect: NONODE
