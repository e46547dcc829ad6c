name: A read-only client finds the servers that have a quorum
about: >-
  Restates ReadOnlyModeTest.testSeekForRwServer in part. The client's log message isn't checked.
preset: master
ensemble: { readOnlyModeEnabled: true, localSessionsEnabled: true }
clients:
  - { name: alice, servers: all, canBeReadOnly: true, timeout: 30s }
  - { name: bob, servers: all, canBeReadOnly: true, timeout: 30s }
start: none
script:
  - start: s1, s2, alice
  - until: alice is connected
  - alice: create /a one
    expect: ok
  - alice: close
    expect: ok
  - stop: s2
  - until: s2 is down
  - until: s1 is LOOKING
  - start: bob
  - until: bob is read-only
    within: 30s
  - cut: [s1 <> s2, s1 <> s3]
  - start: s2, s3
  - until: bob is connecting
    within: 30s
  - until: bob is connected
  - bob: create /b
    expect: ok
