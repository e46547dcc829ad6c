name: Two links fail, and the leader dies
about: s1, s2, and s3 are a connected majority, but s3 passes on its vote for s4, which the other two can't reach.
ensemble: { servers: 5, tickTime: 200ms, localSessionsEnabled: true, maxSessionTimeout: 60s }
clients:
  - { name: alice, servers: s5, timeout: 60s }
script:
  - until: all serving
  - until: alice is connected
  - alice: create /note 7
  - wait: 500ms
  - cut: [s4 <> s1, s4 <> s2]
  - kill: s5
  - wait: 30000ms
