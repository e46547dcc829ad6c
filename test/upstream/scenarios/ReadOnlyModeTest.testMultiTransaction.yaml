name: A read-only server refuses a multi
about: >-
  Restates ReadOnlyModeTest.testMultiTransaction.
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
  - bob: multi { set /a two; create /b }
    expect: NOTREADONLY
  - bob: stat /b
    expect: NONODE
