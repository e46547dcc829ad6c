name: A reconfiguration waits forever for an observer's ack
check: I-STUCK
ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - alice: create /a
  - bob: get /a
  - power-loss: s1
  - alice: reconfig -add server.4=s4:2888:3888;2181
    async: true
  - wait: 30s
  - bob: create /b
    async: true
  - wait: 200s
expect:
  - /b exists on s3
