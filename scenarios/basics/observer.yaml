# yaml-language-server: $schema=../scenario.schema.json
name: Observers
about: >
  An observer serves clients like a follower, but it doesn't vote or ack proposals. The leader only tells it what's committed. Observers therefore add
  read capacity without slowing down writes, and losing one doesn't affect the quorum.
ensemble:
  servers: 3
  observers: 1
clients:
  - name: alice
    servers: s4
script:
  - until: all serving
    within: 10s
  - alice: create /a 1
    expect: /a
  - check: s4 is OBSERVING
  - until: all has applied 1.2
    within: 5s
  - kill: follower
    as: victim
  - say: Two of the three voters are left. The observer is healthy, but it doesn't count toward the quorum.
  - alice: set /a 2
    expect: ok
  - kill: leader
  - until: no leader
    within: 20s
  - wait: 5s
  - check: no leader
expect:
  - s4 is LOOKING
  - trace: { note: committed, acks: s4 }
    times: 0
  - trace: { note: delivered, zxid: "1.2", at: s4 }
begin: all serving && alice is connected
