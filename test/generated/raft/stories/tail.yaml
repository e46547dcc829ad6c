name: Only one follower gets a write
about: Only s1 and s5 log the 8. Then every server is killed, and all but s5 restart together.
ensemble: { servers: 5, tickTime: 200ms, localSessionsEnabled: true, maxSessionTimeout: 60s }
clients:
  - { name: alice, servers: s5, timeout: 60s }
script:
  - until: all serving
  - until: alice is connected
  - alice: create /note 7
  - wait: 500ms
  - cut: [s5 <> s2, s5 <> s3, s5 <> s4]
  - wait: 100ms
  - { alice: set /note 8, async: true, expect: CONNECTIONLOSS }
  - wait: 200ms
  - kill: [s1, s2, s3, s4, s5]
  - wait: 500ms
  - start: [s1, s2, s3, s4]
  - wait: 2700ms
