# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-09: SNAP for a transaction that the leader never had"
about: >
  In an ensemble of five, the leader and one follower have logged a proposal when both lose power. The other three elect a leader and commit a write
  before the follower returns. Its last zxid is now within the leader's range, but the leader has no such transaction. The leader's next transaction
  is from a different epoch, so truncating could keep something that the leader lacks. The leader sends a snapshot.
ensemble:
  servers: 5
clients:
  - name: alice
    servers: s5
    timeout: 30s
  - name: bob
    servers: s2, s3, s4
    timeout: 30s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - bob: sync /a
    expect: ok
  - until: all has applied 1.3
    within: 5s
  - pick: leader
    as: first
  - pick: follower
    as: witness
  - pick: rest except witness
    as: others
  - cut: first > others
  - alice: set /a lost
    async: true
    expect: CONNECTIONLOSS
  - until: first, witness has synced 1.4
    within: 5s
  - power-loss: first, witness
  - heal: all
  - disconnect: alice
  - until: leader elected
    within: 30s
  - until: bob is connected to others
    within: 30s
  - bob: set /a 2
    expect: ok
  - start: witness
  - until: witness serving
    within: 30s
expect:
  - trace: { note: sync-plan, sid: witness, row: SYNC-09, mode: SNAP, peerLastZxid: "1.4", minCommittedLog: "1.1", maxCommittedLog: "2.1" }
    times: 1
  - /a = 2 on others, witness
  - same tree on others, witness
begin: /a = 2 on leader && bob is idle
