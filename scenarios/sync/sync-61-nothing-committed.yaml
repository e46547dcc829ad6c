# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-61: TRUNC for a deposed leader before any new commit"
about: >
  A deposed leader returns with one uncommitted transaction at the end of its log. The new leader hasn't committed anything in its own epoch yet, so
  the learner's last zxid is ahead of all the leader's transactions. The learner truncates to the last one they share (TRUNC). Compare this with the
  other SYNC-61 scenario.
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
  - say: "SYNC-61: the new leader is at 2.0 and has committed nothing in epoch 2."
  - start: old
  - until: old serving
    within: 30s
expect:
  - trace: { note: sync-plan, sid: old, row: SYNC-03, mode: TRUNC, peerLastZxid: "1.3", zxid: "1.2", lastProcessedZxid: "2.0" }
    times: 1
  - 1.3 not in log of all
  - same tree on all
begin: old is off && leader elected
