# yaml-language-server: $schema=../scenario.schema.json
name: Rolling upgrade
about: >
  Three servers are upgraded from 3.9.1 to 3.9.5 while a client writes, with the followers first and the leader last. The scenario then injects the
  crashes that make 3.9.1 lose a committed write. The upgraded servers keep the write.
preset: 3.9.1
clients: [alice]
script:
  - until: all serving
  - until: alice is connected
  - alice: create /n 0
    expect: /n
  - say: The followers go first. Each one is back before the next one stops.
  - pick: leader
    as: boss
  - pick: follower
    as: first
  - pick: all except boss except first
    as: second
  - alice: set /n 1
    async: true
  - upgrade: { server: first, to: 3.9.5 }
  - until: first serving
    within: 20s
  - alice: set /n 2
    async: true
  - upgrade: { server: second, to: 3.9.5 }
  - until: second serving
    within: 20s
  - say: The leader goes last, so there's only one election.
  - upgrade: { server: boss, to: 3.9.5 }
  - until: all serving
    within: 20s
  - until: alice is connected
    within: 20s
  - alice: set /n 3
    within: 20s
    expect: ok
  - say: One follower misses a write, and the other two crash.
  - pick: leader
    as: head
  - pick: follower
    as: late
  - pick: all except head except late
    as: third
  - kill: late
  - wait: 1s
  - until: alice is connected
    within: 20s
  - alice: set /n 4
    within: 20s
    expect: ok
  - kill: head, third
  - say: The first follower rejoins the old leader and acks that write. Its SyncThread is slow, and the leader crashes again.
  - hold: { type: UPTODATE, from: head, to: late, optional: true }
  - start: head, late
  - stall: { server: late, thread: SyncThread }
  - until: late noted learner-acked-newleader
    within: 20s
  - kill: head
  - start: third
  - until: leader elected
    within: 20s
  - until: alice is connected
    within: 20s
  - alice: get /n
    within: 20s
    expect: "4"
expect:
  - holds: I-LOSS
begin: /n = 0 on leader && alice is idle
