# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-62: Later log files count at their preallocated size"
about: >
  This is the same follower as in the other SYNC-62 scenario, but the leader's log has rolled once. The newer file holds a few hundred bytes, but
  ZooKeeper preallocates 64 MB for it. That's far more than a third of the snapshot's size, so the follower gets the snapshot.
ensemble:
  commitLogCount: 1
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
  - say: "SYNC-62: the leader has one transaction in memory and has rolled its log since the follower's last transaction."
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-07, mode: SNAP, peerLastZxid: "1.2", minCommittedLog: "1.8" }
    times: 1
  - same tree on all
begin: /a = 7 on leader && alice is idle
