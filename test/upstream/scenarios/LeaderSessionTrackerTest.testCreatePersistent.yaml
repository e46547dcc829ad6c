name: The leader accepts a persistent create from a session that it doesn't know
about: >-
  Restates LeaderSessionTrackerTest.testCreatePersistent.
preset: master
ensemble: { localSessionsEnabled: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - alice: create /a
    expect: ok
expect:
  - session of alice unknown on leader
  - /a exists on leader
