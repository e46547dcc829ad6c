# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-04: DIFF from memory"
about: >
  Every transaction that the follower missed is still in the leader's memory (committedLog). It sends each one as a proposal followed by a commit.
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
  - alice: create /b 1
    expect: /b
  - alice: delete /a
    expect: ok
  - alice: set /b 2
    expect: ok
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-04, mode: DIFF, peerLastZxid: "1.2", minCommittedLog: "1.1", maxCommittedLog: "1.5", proposals: 3 }
    times: 1
  - /b = 2 on all
  - /a missing on all
  - 1.5 in log of s1
begin: /b = 2 on leader && alice is idle
