name: A new client learns that its server is read-only
about: >-
  Restates ReadOnlyModeTest.testConnectionEvents in part. It checks the client's state instead of its event.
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
