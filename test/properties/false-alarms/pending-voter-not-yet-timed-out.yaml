name: A reconfiguration needs a server whose power loss its leader can't know of yet
check: I-STUCK
liveWithin: 3s
timing: simple
ensemble: { reconfigEnabled: true, skipACL: true, tickTime: 200ms }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - power-loss: s1
  - tear-tail: { server: s1, file: snapshot.0 }
  - wait: 700ms
  - alice: reconfig -remove 2
    async: true
  - wait: 100ms
  - calm: all
  - wait: 6s
  - check: s3 is LOOKING
