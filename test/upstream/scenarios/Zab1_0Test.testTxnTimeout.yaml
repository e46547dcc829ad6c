name: A leader drops a follower that answers pings but never acks
about: >-
  Restates Zab1_0Test.testTxnTimeout in part. A simulated peer stands in for the scripted one, and the packets' fields aren't
  checked.
preset: master
ensemble: { syncLimit: 2 }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - wait: 100ms
  - stall: { server: s1, thread: SyncThread }
  - alice: create /a
    expect: ok
  - until: s3 noted handler-closed sid=1
    within: 6s
  - unstall: { server: s1, thread: SyncThread }
