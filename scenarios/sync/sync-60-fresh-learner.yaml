# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-60: SNAP for a new server"
about: >
  A server with an empty disk joins an ensemble that has data. The leader has every transaction in memory, so a DIFF would work. But the learner's
  last zxid, 0, is lower than the first one in the leader's memory and log, so the leader sends a snapshot.
start: none
clients:
  - name: alice
    servers: s3
script:
  - start: s2, s3, alice
  - until: s2, s3 serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - say: "SYNC-60: s1 is at zxid 0, and the leader's log starts after that."
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s2, row: SYNC-02, mode: DIFF, peerLastZxid: "0.0" }
    times: 1
  - trace: { note: sync-plan, sid: s1, row: SYNC-07, mode: SNAP, peerLastZxid: "0.0", minCommittedLog: "1.1" }
    times: 1
  - /a = 1 on all
  - same tree on all
begin: /a = 1 on leader && alice is idle
