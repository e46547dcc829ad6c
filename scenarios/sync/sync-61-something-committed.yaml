# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-61: SNAP for a deposed leader after a new commit"
about: >
  A deposed leader returns with one uncommitted transaction at the end of its log. Meanwhile, the new leader has committed a write in its own epoch.
  The learner's last zxid now falls inside the leader's range, between two epochs, so it gets a snapshot instead of truncating its log. Compare this
  with the other SYNC-61 scenario.
clients:
  - name: alice
    timeout: 40s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - pick: leader
    as: old
  - move: { client: alice, to: old }
  - until: alice is connected to old
    within: 10s
  - until: all has applied 1.2
    within: 5s
  - cut: old > rest
  - alice: set /a lost
    async: true
    expect: CONNECTIONLOSS
  - until: old has synced 1.3
    within: 5s
  - power-loss: old
  - heal: all
  - disconnect: alice
  - until: leader elected
    within: 30s
  - until: alice is connected
    within: 30s
  - alice: set /a 2
    expect: ok
  - say: "SYNC-61: the new leader has committed 2.1, so 1.3 falls inside the range that it keeps in memory."
  - start: old
  - until: old serving
    within: 30s
expect:
  - trace: { note: sync-plan, sid: old, row: SYNC-09, mode: SNAP, peerLastZxid: "1.3", maxCommittedLog: "2.1" }
    times: 1
  - /a = 2 on all
  - same tree on all
begin: /a = 2 on leader && alice is idle
