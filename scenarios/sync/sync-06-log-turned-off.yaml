# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-06: SNAP when reading the log is disabled"
about: >
  The follower has missed more than the leader keeps in memory, and a negative snapshotSizeFactor stops the leader from reading its log. That leaves
  only a snapshot.
ensemble:
  commitLogCount: 2
  snapshotSizePermille: -1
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
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-06, mode: SNAP, peerLastZxid: "1.2", minCommittedLog: "1.4" }
    times: 1
  - /a = 4 on all
  - same tree on all
begin: /a = 4 on leader && alice is idle
