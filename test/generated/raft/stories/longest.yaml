name: The old leader has an extra write
about: s5 has the highest zxid, but it misses an epoch, so it loses the next election.
ensemble: { servers: 5, tickTime: 200ms, localSessionsEnabled: true, maxSessionTimeout: 60s }
clients:
  - { name: alice, servers: s5, timeout: 60s }
script:
  - until: all serving
  - until: alice is connected
  - alice: create /note 7
  - wait: 500ms
  - cut: [s5 <> s1, s5 <> s2, s5 <> s3, s5 <> s4]
  - wait: 100ms
  - { alice: set /note 8, async: true, expect: CONNECTIONLOSS }
  - wait: 200ms
  - kill: s5
  - wait: 3200ms
  - kill: [s1, s2, s3, s4]
  # A cut only delays ZooKeeper's packets, so the 8 would still reach a server that's running.
  - heal: all
  - wait: 500ms
  - start: [s1, s2, s3, s4, s5]
  - wait: 3000ms
