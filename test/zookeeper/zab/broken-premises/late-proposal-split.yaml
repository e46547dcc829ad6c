name: A former leader's thread overwrites a later epoch's pending configuration
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s2, timeout: 40s, start: false }
script:
  - until: all serving
  - alice: create /a
  - alice: reconfig -remove 2
    async: true
  - until: s3 noted request-prepared
  - stall: { server: s3, thread: PrepRequestProcessor, onlyLiving: true }
  - isolate: s3
  - until: s2 is leader
  - heal:
  - until: s3 is FOLLOWING
  - add: [s4, s5]
  - until: all serving
  - start: bob
  - bob: create /b
  - hold: { type: PROPOSAL, to: s1 }
  - hold: { type: COMMITANDACTIVATE, to: s3 }
  - bob: reconfig -members server.2=s2:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
  - unstall: { server: s3, thread: PrepRequestProcessor }
  - wait: 50ms
  - partition: [[s1, s3, alice]]
  - bob: create /confirmed
  - wait: 15s
