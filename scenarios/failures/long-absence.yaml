# yaml-language-server: $schema=../scenario.schema.json
name: Long absence and SNAP
about: >
  A follower is down for so long that the leader no longer has the missing transactions in memory. Here the leader keeps three transactions, while a
  real one keeps at least 500. The leader could read the missing ones from its log instead. But the log has rolled, and the newer file's preallocated
  size is more than a third of the snapshot's, so the leader sends its whole database (SNAP).
ensemble:
  commitLogCount: 3
  snapCount: 6
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
    within: 5s
  - alice: create /a 0
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: s1
  - alice: set /a 1
    expect: ok
  - alice: set /a 2
    expect: ok
  - alice: set /a 3
    expect: ok
  - alice: set /a 4
    expect: ok
  - alice: set /a 5
    expect: ok
  - alice: set /a 6
    expect: ok
  - alice: set /a 7
    expect: ok
  - alice: set /a 8
    expect: ok
  - start: s1
  - until: s1 serving
    within: 10s
  - alice: set /a 9
    expect: ok
  - until: all has applied 1.11
    within: 5s
expect:
  - /a = 9 on all
  - same tree on all
  - trace: { note: sync-plan, sid: s1, mode: SNAP, row: SYNC-07, peerLastZxid: "1.2" }
    times: 1
  - trace: { note: snapshot-installed, at: s1, zxid: "1.10" }
    times: 1
begin: /a = 8 on leader && alice is idle
