# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-03: TRUNC for one extra transaction"
about: >
  In an ensemble of five, the leader and one follower have logged a proposal when both lose power. The other three never saw it, and they elect a
  leader that hasn't committed anything yet. The two return with a last zxid ahead of the leader's, in an epoch that the leader knows, so it tells
  them to truncate back to its own last transaction.
ensemble:
  servers: 5
clients:
  - name: alice
    servers: s5
    timeout: 30s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - until: all has applied 1.2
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
  - until: first, witness has synced 1.3
    within: 5s
  - power-loss: first, witness
  - heal: all
  - disconnect: alice
  - until: leader elected
    within: 30s
  - start: witness
  - until: witness serving
    within: 30s
  - start: first
  - until: first serving
    within: 30s
expect:
  - trace: { note: sync-plan, sid: witness, row: SYNC-03, mode: TRUNC, peerLastZxid: "1.3", zxid: "1.2" }
    times: 1
  - trace: { note: sync-plan, sid: first, row: SYNC-03, mode: TRUNC, peerLastZxid: "1.3", zxid: "1.2" }
    times: 1
  - 1.3 not in log of all
  - /a = 1 on all
begin: witness is off && leader elected
