name: A read-only client can write once the quorum is back
about: >-
  Restates ReadOnlyModeTest.testSessionEstablishment in part. Session IDs aren't compared.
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
  - start: s2
  - until: s1, s2 serving
  - until: bob is connected
  - bob: create /b
    expect: ok
