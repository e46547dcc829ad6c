name: A reconfiguration commits while its leader shuts down
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s4, timeout: 40s, start: false }
script:
  - until: all serving
  - add: [s4, s5, s6]
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - hold: { type: ACK, from: s1 }
  - hold: { type: ACK, from: s2 }
  - alice: reconfig -members server.1=s1:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181
    async: true
  - wait: 50ms
  - stall: { server: s3, thread: SyncThread }
  - kill: s1, s4
  - until: s3 noted left-role
  # The missing ack arrives during the shutdown, and this one fsync is slow.
  - disk: { server: s3, slow: 8000 }
  - release: { type: ACK, from: s2 }
  - until: s3 noted reconfig-committed
  - wait: 10ms
  - disk: { server: s3, slow: 1 }
  - start: s1, s4
  - unstall: { server: s3, thread: SyncThread }
  - until: s4 is leader
  - until: all serving
  - start: bob
  - bob: create /b
  - hold: { type: PROPOSAL, to: s1 }
  - hold: { type: COMMITANDACTIVATE, to: s3 }
  - bob: reconfig -members server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181,server.6=s6:2888:3888;2181
  - wait: 8s
  - kill: s1, s3
  - partition: [[s1, s3, alice]]
  - bob: create /confirmed
  - start: s1, s3
  - wait: 5s
