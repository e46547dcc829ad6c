# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-05: DIFF from the log on disk"
about: >
  A follower has missed more than the leader keeps in memory, which is two transactions here. The follower's last transaction is in the leader's
  newest log file, so the leader reads the missing ones from disk.
ensemble:
  commitLogCount: 2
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
  - until: leader has synced 1.6
    within: 5s
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-05, mode: DIFF, peerLastZxid: "1.2", minCommittedLog: "1.5", maxCommittedLog: "1.6", proposals: 4 }
    times: 1
  - /a = 5 on all
  - same tree on all
begin: /a = 5 on leader && alice is idle
