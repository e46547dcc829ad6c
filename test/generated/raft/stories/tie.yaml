name: The leader dies, and all logs are equal
about: The other servers have the same epoch and zxid, so their IDs decide the election.
ensemble: { servers: 5, tickTime: 200ms, localSessionsEnabled: true, maxSessionTimeout: 60s }
clients:
  - { name: alice, servers: s5, timeout: 60s }
script:
  - until: all serving
  - until: alice is connected
  - alice: create /note 7
  - wait: 500ms
  - kill: s5
  - wait: 2500ms
