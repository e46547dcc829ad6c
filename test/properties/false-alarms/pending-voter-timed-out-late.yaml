name: A leader with a slow clock still counts on a server that lost power long ago
check: I-STUCK
liveWithin: 3s
timing: simple
ensemble: { reconfigEnabled: true, skipACL: true, tickTime: 200ms }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - clock: { server: s2, speed: 10% }
  - clock: { server: s3, speed: 10% }
  - power-loss: s1
  - tear-tail: { server: s1, file: snapshot.0 }
  - wait: 3500ms
  - alice: reconfig -remove 2
    async: true
  - wait: 100ms
  - calm: all
  - wait: 6s
  - check: s3 is LOOKING
