name: A follower truncates a reconfiguration that has just committed
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s2, start: false }
script:
  - until: all serving
  - add: [s4, s5]
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - hold: { type: PROPOSAL, to: s2 }
  - hold: { type: ACK, from: s4 }
  - hold: { type: ACK, from: s5 }
  - alice: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
    async: true
  - wait: 50ms
  # s1 has acked. It reconnects, and the change commits before s3 chooses how to synchronize it.
  - hold: { type: ACKEPOCH, from: s1 }
  - break: [s1, s3]
  - until: s1 is SYNCHRONIZATION
  - disk: { server: s3, slow: 100 }
  - release: { type: ACK, from: s4 }
  - until: s3 noted reconfig-committed
  - release: { type: ACKEPOCH, from: s1 }
  - until: s1 noted truncated
  - kill: s1, s2
  - partition: [[s1, s2, bob]]
  - disk: { server: s3, slow: 1 }
  - release: { type: ACK, from: s5 }
  - wait: 500ms
  - alice: create /confirmed
  - start: s1, s2
  - wait: 5s
