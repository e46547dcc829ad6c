name: A follower acks a reconfiguration while WorkerReceiver is still saving the previous one
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
script:
  # s2 is still in its finalizeWait when it hears of configuration 1.0. That one fsync is slow.
  - until: s2 noted quorum-agrees
  - stall: { server: s2, thread: QuorumPeer }
  - until: s1, s3 serving
  - alice: create /a
  - disk: { server: s2, slow: 5000 }
  - add: [s4, s5]
  - until: s2 noted config-activated
  - wait: 10ms
  - disk: { server: s2, slow: 1 }
  - unstall: { server: s2, thread: QuorumPeer }
  - until: all serving
  - hold: { type: PROPOSAL, to: s1 }
  - hold: { type: COMMITANDACTIVATE, to: s2 }
  - alice: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
  - kill: s1, s2
  - partition: [[s1, s2]]
  - alice: create /confirmed
  - start: s1, s2
  - wait: 5s
