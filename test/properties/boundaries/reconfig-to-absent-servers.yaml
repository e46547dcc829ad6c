name: A reconfiguration to servers that don't exist stops the ensemble for good
mutations: reconfig-unasked
liveWithin: 5s
ensemble: { reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - alice: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
    async: true
  - wait: 1s
  - calm: all
  - wait: 6s
expect:
  - violates: I-LIVE
