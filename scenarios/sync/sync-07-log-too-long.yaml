# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-07: SNAP when there's too much log to read"
about: >
  The leader could synchronize a follower from its log, but the log has rolled. The newer file's preallocated size is more than a third of the latest
  snapshot's. The leader concludes that sending the database is cheaper than reading the log.
ensemble:
  commitLogCount: 2
  snapCount: 4
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: s1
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
  - until: leader has synced 1.8
    within: 5s
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-07, mode: SNAP, peerLastZxid: "1.2" }
    times: 1
  - /a = 7 on all
  - same tree on all
begin: /a = 7 on leader && alice is idle
