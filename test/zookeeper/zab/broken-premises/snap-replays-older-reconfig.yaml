name: An older reconfiguration in a sync replaces the pending one
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s3, timeout: 40s }
script:
  - until: all serving
  - add: [s4, s5]
  - until: all serving
  - alice: create /a
  - bob: get /a
  - wait: 50ms
  # s3 commits both reconfigurations before it applies the first.
  - stall: { server: s3, thread: CommitProcessor }
  - alice: reconfig -add server.1=s1:2888:3888;2182
    async: true
  - wait: 100ms
  - hold: { type: PROPOSAL, to: s2 }
  - hold: { type: ACK, from: s4 }
  - hold: { type: ACK, from: s5 }
  - bob: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
    async: true
  - wait: 50ms
  # s1 has acked the second. It reconnects, and that one commits before s3 chooses a SNAP.
  - hold: { type: ACKEPOCH, from: s1 }
  - break: [s1, s3]
  - until: s1 is SYNCHRONIZATION
  - wait: 10ms
  - release: { type: ACK, from: s4 }
  - release: { type: ACK, from: s5 }
  - wait: 50ms
  - hold: { type: PROPOSAL, to: s1, zxid: 1.5 }
  - release: { type: ACKEPOCH, from: s1 }
  - wait: 100ms
  - kill: s1, s2
  - partition: [[s1, s2]]
  - unstall: { server: s3, thread: CommitProcessor }
  - alice: create /confirmed
  - start: s1, s2
  - wait: 5s
