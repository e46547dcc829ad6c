name: Upgrading a session on the leader takes exactly one transaction
about: >-
  Restates DuplicateLocalSessionUpgradeTest.testLocalSessionUpgradeOnLeader.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: [s3, s4] }
start: none
script:
  - start: s1, s2, s3
  - until: leader is s3
  - start: s4, s5
  - until: all serving
  - start: alice
  - until: alice is connected to s3
  - alice: create /a
    expect: ok
  - check: [1.1 in log of s3, 1.2 not in log of s3]
  - alice: create -e /e
    expect: ok
  - alice: stat /a
    expect: ok
  - alice: stat /e
    expect: ok
expect:
  - trace: { note: committed }
    times: 3
