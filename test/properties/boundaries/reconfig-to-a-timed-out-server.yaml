name: A reconfiguration needs a server that its leader dropped long ago
mutations: reconfig-unasked
check: I-STUCK
liveWithin: 2s
ensemble: { reconfigEnabled: true, skipACL: true, tickTime: 200ms }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - power-loss: s1
  - wait: 4s
  - alice: reconfig -remove 2
    async: true
  - wait: 3s
expect:
  - violates: I-STUCK
