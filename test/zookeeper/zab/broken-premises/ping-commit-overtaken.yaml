name: A later commit overtakes the one that the leader makes at a ping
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
  - hold: { type: ACK, from: s2 }
  - hold: { type: ACK, from: s1, zxid: 1.4 }
  - hold: { type: ACK, from: s1, zxid: 1.5 }
  - hold: { type: ACK, from: s1, zxid: 1.6 }
  - alice: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
    async: true
  - wait: 20ms
  - bob: create /joint
    async: true
  - wait: 20ms
  - release: { type: ACK, from: s1, zxid: 1.4 }
  - wait: 50ms
  - alice: create /overlooked
    async: true
  - wait: 20ms
  - release: { type: ACK, from: s1, zxid: 1.5 }
  - until: s3 noted committed zxid=1.6
  - stall: { server: s3, thread: QuorumPeer, for: 20ms }
  - bob: create /overlooked/child
    async: true
  - wait: 5s
