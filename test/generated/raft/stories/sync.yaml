name: A paused leader comes back
about: s5 still thinks that it leads, so it answers a sync and a read with a stale value.
ensemble: { servers: 5, tickTime: 200ms, localSessionsEnabled: true, maxSessionTimeout: 60s }
clients:
  - { name: alice, servers: s5, timeout: 60s }
  - { name: bob, servers: s1, timeout: 60s }
script:
  - until: all serving
  - until: alice is connected
  - alice: create /note 7
  - wait: 500ms
  - pause: s5
  - cut: [s5 <> s1, s5 <> s2, s5 <> s3, s5 <> s4]
  - wait: 5000ms
  # The election has ended Bob's local session.
  - { open: bob, async: true }
  - wait: 500ms
  - { bob: set /note 8, async: true }
  - wait: 500ms
  - resume: s5
  - { alice: sync /note, async: true }
  - { alice: get /note, async: true }
  - wait: 2000ms
