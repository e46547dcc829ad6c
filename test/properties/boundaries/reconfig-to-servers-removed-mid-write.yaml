name: Packets to a removed server aren't a network fault, so they don't excuse a reconfig that needs that server
mutations: reconfig-unasked
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients: [{ name: dora, servers: s5 }]
script:
  - until: all serving
  - remove: s2, s3
  - wait: 15s
  - dora: reconfig -remove 1,4
    async: true
  - wait: 1s
  - calm: all
  - wait: 400s
expect:
  - violates: I-LIVE
