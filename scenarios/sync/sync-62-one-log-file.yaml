# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-62: The first log file's size doesn't count"
about: >
  The leader reads its log only if there isn't too much of it. It measures the files after the one where it starts reading, but not that file itself.
  With a single file, a follower gets a DIFF no matter how far behind it is. Compare this with the other SYNC-62 scenario.
ensemble:
  commitLogCount: 1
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
  - say: "SYNC-62: the leader has one transaction in memory and one log file that holds every transaction."
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-05, mode: DIFF, peerLastZxid: "1.2", minCommittedLog: "1.8", proposals: 6 }
    times: 1
  - same tree on all
begin: /a = 7 on leader && alice is idle
