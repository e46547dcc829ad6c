name: A close on a read-only server shows no data
about: >
  s3 has replayed Alice's uncommitted write when it answers Bob's close. He hasn't seen that write, so a later leader needn't have it.
timing: simple
ensemble: { tickTime: 500ms, readOnlyModeEnabled: true, localSessionsEnabled: true }
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s3, canBeReadOnly: true, start: none }]
script:
  - until: all serving
  - alice: create /k old
  - partition: [[s3, alice, bob]]
  - alice: set /k new
    expect: CONNECTIONLOSS
  - wait: 3s
  - start: bob
  - until: bob is read-only
  - bob: close
  - restart: s2
  - wait: 3s
