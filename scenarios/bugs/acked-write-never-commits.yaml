# yaml-language-server: $schema=../scenario.schema.json
name: Leader overlooks an acked write after a reconfig, blocking all writes
about: >
  s1 becomes an observer. A write that was proposed during that change still needs s1's ack, which is late. The next write needs only s2's, and gets it
  first. s2 looks at a proposal only when an ack arrives, so it never commits that one. The fix is to look at the oldest proposal again.
mutations: acked-write-never-commits
liveWithin: 10s
ensemble: { servers: 2, reconfigEnabled: true, skipACL: true, standaloneEnabled: false }
clients:
  - { name: alice, servers: s2, timeout: 40s }
script:
  - until: all serving
  - alice: create /a
  - stall: { server: s2, thread: SyncThread, for: 50ms }
  - alice: reconfig -add server.1=s1:2888:3888:observer;2181
    async: true
  - wait: 30ms
  - hold: { type: ACK, from: s1 }
  - hold: { type: COMMITANDACTIVATE }
  - { alice: create /during, async: true }
  - wait: 100ms
  - { alice: create /after, async: true }
  - wait: 50ms
  - release: { type: ACK, from: s1 }
  - wait: 10ms
  - release: { type: COMMITANDACTIVATE }
  - calm: all
  - wait: 30s
expect:
  - violates: I-LIVE
