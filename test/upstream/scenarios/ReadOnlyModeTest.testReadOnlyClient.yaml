name: A server without a quorum serves reads, and takes writes again with one
about: >-
  Restates ReadOnlyModeTest.testReadOnlyClient.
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
  - bob: get /a
    expect: one
  - bob: set /a two
    expect: NOTREADONLY
  - start: s2
  - until: s1, s2 serving
  - open: bob
  - bob: set /a two
    expect: ok
