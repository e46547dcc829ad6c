name: A read-only server has replayed a createSession that's later lost, but its reader can't see that
timing: simple
ensemble: { readOnlyModeEnabled: true }
clients:
  - { name: alice, servers: s3 }
  - { name: carol, servers: s3, start: false }
  - { name: bob, servers: s3, canBeReadOnly: true, start: false }
script:
  - until: all serving
  - alice: create /a
  - wait: 100ms
  - kill: s1, s2
  - start: carol
  - wait: 100ms
  - kill: s3
  - start: s3
  - wait: 5s
  - start: bob
  - wait: 2s
  - bob: get /a
    expect: ok
  - kill: s3
  - start: s1, s2
  - until: s2 serving
