# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-08: SNAP for a gap between disk and memory"
about: >
  The leader's SyncThread stalls. Two followers commit without it, so the leader's memory gets ahead of its disk, and the oldest transactions are
  dropped from memory. An observer that joins now needs transactions that are in neither place. The leader discards what it read from disk and sends a
  snapshot.
ensemble:
  servers: 3
  observers: 1
  commitLogCount: 2
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
    within: 10s
  - alice: create /a 1
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: s4
  - alice: set /a 2
    expect: ok
  - alice: set /a 3
    expect: ok
  - until: leader has synced 1.4
    within: 5s
  - pick: leader
    as: slow
  - stall: { server: slow, thread: SyncThread }
  - alice: set /a 4
    expect: ok
  - alice: set /a 5
    expect: ok
  - alice: set /a 6
    expect: ok
  - alice: set /a 7
    expect: ok
  - start: s4
  - until: s4 serving
    within: 10s
  - unstall: { server: slow, thread: SyncThread }
  - until: slow has synced 1.8
    within: 5s
expect:
  - trace: { note: sync-plan, sid: s4, row: SYNC-08, mode: SNAP, peerLastZxid: "1.2", minCommittedLog: "1.7" }
    times: 1
  - /a = 7 on all
  - same tree on all
begin: /a = 7 on leader && alice is idle
