# yaml-language-server: $schema=../scenario.schema.json
name: Stale read after sync on a deposed leader
about: >
  A leader is partitioned with one of its clients. It doesn't know yet that the other servers have elected a new leader and committed a write. Its
  client calls sync. A sync isn't a transaction, so with no proposal in flight, the old leader answers it without consulting a quorum, and the next
  read is stale. ZooKeeper has always worked this way (ZOOKEEPER-1675). A client that needs the latest data has to write first.
check: I-SYNC
ensemble:
  tickTime: 2s
  syncLimit: 10
clients:
  - name: alice
    timeout: 30s
  - name: bob
    timeout: 30s
script:
  - until: all serving
    within: 5s
  - alice: create /a old
    expect: /a
  - pick: leader
    as: old
  - move: { client: alice, to: old }
  - until: alice is connected to old
    within: 10s
  - partition: [[old, alice], [all except old, bob]]
  - kill: all except old
  - start: all except old
  - until: leader is not old
    within: 10s
  - pick: leader
    as: young
  - until: young serving
    within: 10s
  - move: { client: bob, to: young }
  - until: bob is connected to young
    within: 10s
  - bob: set /a new
    expect: ok
  - alice: sync /a
  - alice: get /a
    expect: old
  - heal: all
  - until: old is FOLLOWING
    within: 60s
  - until: alice is connected
    within: 30s
  - alice: sync /a
  - alice: get /a
    expect: new
expect:
  - violates: I-SYNC
  - holds: I-LIN
  - same tree on all
begin: bob is connected to young
