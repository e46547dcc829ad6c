# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-06: SNAP for a former leader that never wrote"
about: >
  A server becomes the leader of epoch 2, which sets its last zxid to 2.0, and is partitioned before any client writes. The others elect a leader for
  epoch 3. When the old leader rejoins, its last zxid is ahead of every transaction that the new leader has, but there's nothing to truncate, so the
  old leader gets a snapshot.
clients:
  - name: alice
    timeout: 40s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: leader
    as: first
  - until: leader elected
    as: idle
    within: 10s
  - check: idle has applied 2.0
  - partition: [idle, rest, alice]
  - start: first
  - until: leader is not idle
    within: 40s
  - until: idle is LOOKING
    within: 40s
  - heal: all
  - until: idle serving
    within: 40s
expect:
  - trace: { note: sync-plan, sid: idle, row: SYNC-06, mode: SNAP, peerLastZxid: "2.0", maxCommittedLog: "1.2" }
    times: 1
  - all has currentEpoch 3
  - same tree on all
begin: idle is LOOKING && leader is not idle
