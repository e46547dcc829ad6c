# yaml-language-server: $schema=../scenario.schema.json
name: Read-only server returns a write that was never committed
about: >
  The leader is cut off and logs Alice's write alone. When it steps down, it applies the rest of its log, and then serves that data in read-only
  mode. Bob reads a value that the quorum never had. The fix is to refuse reads while the tree has a write that isn't known to be committed.
mutations: read-only-serves-uncommitted
ensemble: { tickTime: 500ms, readOnlyModeEnabled: true, localSessionsEnabled: true }
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s3, canBeReadOnly: true, start: none }]
script:
  - until: all serving
  - until: alice is connected
  - alice: create /k old
  - partition: [[s3, alice, bob]]
  - alice: set /k new
    expect: CONNECTIONLOSS
  - wait: 3s
  - start: bob
  - until: bob is read-only
  - bob: get /k
expect:
  - violates: I-UNC
