name: A server ignores the failed fsync of a snapshot that is ahead of its log
ensemble: { snapCount: 10 }
clients:
  - { name: alice, servers: s3, timeout: 40s }
script:
  - until: all serving
  - alice: create /a
  - wait: 50ms
  - stall: { server: s1, thread: SyncThread }
  - repeat: 15
    do:
      - alice: create /n$it
  - wait: 50ms
  - unstall: { server: s1, thread: SyncThread }
  - until: s1 noted snapshot-begun
  - stall: { server: s1, thread: SyncThread }
  - wait: 100ms
  # The first error ends the log thread, and the second hits the snapshot's fsync after the reload.
  - disk: { server: s1, fail: any, times: 2 }
  - unstall: { server: s1, thread: SyncThread }
  - until: s1 noted left-role
  - until: s1 noted serving serving=true
  - kill: s3
  - until: new leader
  - start: s3
  - until: alice is connected
  - alice: create /later
  - wait: 100ms
  - power-loss: s1
  - start: s1
  - wait: 5s
expect:
  - same tree on all
