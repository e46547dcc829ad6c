# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-02: Empty DIFF when nothing is missing"
about: >
  A follower restarts with the same last zxid as the leader. It gets an empty DIFF and needs no snapshot.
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
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-02, mode: DIFF, peerLastZxid: "1.2", proposals: 0 }
    times: 1
  - same tree on all
begin: all has synced 1.2 && alice is idle
