# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-17: SNAP instead of TRUNC across epochs"
about: >
  The leader of epoch 2 loses power with a write that no other server has. The others continue in epoch 3 but haven't committed anything. The old
  leader returns with a later zxid than theirs, from an epoch in which the new leader has no transactions. ZooKeeper truncates its log anyway,
  although what remains may differ from the new leader's history. With all fixes on, the leader sends a snapshot instead.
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
    as: second
    within: 10s
  - start: first
  - until: all serving
    within: 10s
  - move: { client: alice, to: second }
  - until: alice is connected to second
    within: 10s
  - cut: second > rest
  - alice: set /a lost
    async: true
    expect: CONNECTIONLOSS
  - until: second has synced 2.1
    within: 5s
  - power-loss: second
  - heal: all
  - disconnect: alice
  - until: leader elected
    within: 40s
  - start: second
  - until: second serving
    within: 40s
expect:
  - trace: { note: sync-plan, sid: second, row: SYNC-17, mode: SNAP, peerLastZxid: "2.1", maxCommittedLog: "1.2" }
    times: 1
  - /a = 1 on all
  - same tree on all
begin: second is off && leader elected
