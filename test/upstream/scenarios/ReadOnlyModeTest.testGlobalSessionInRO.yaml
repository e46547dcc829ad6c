name: A read-only server neither resumes nor opens a global session
about: >-
  Restates ReadOnlyModeTest.testGlobalSessionInRO in part. It leaves out enabling local sessions on the running server.
preset: master
ensemble: { readOnlyModeEnabled: true }
clients:
  - { name: alice, servers: all, canBeReadOnly: true, timeout: 30s }
  - { name: bob, servers: all, canBeReadOnly: true, timeout: 30s }
start: none
script:
  - start: s1, s2, alice
  - until: alice is connected
  - stop: s2
  - until: s2 is down
  - until: s1 is LOOKING
  - start: bob
  - repeat: 25
    do:
      - wait: 1s
      - check: [alice is connecting, bob is connecting]
expect:
  - trace: { note: read-only, serving: true, at: s1 }
