name: A reconfiguration commits before its proposal is sent
ensemble: { servers: 3, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
script:
  - until: all serving
  - add: s4
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - disk: { server: s3, slow: 2000 }
  - alice: reconfig -add server.3=s3:2888:3888;2182
    async: true
  - until: s3 noted config-seen
  - wait: 10ms
  - disk: { server: s3, slow: 1 }
  - break: [s1, s3]
  - wait: 300ms
  - break: [s2, s3]
  - wait: 10s
