# yaml-language-server: $schema=../scenario.schema.json
name: One-way partition
about: >
  The leader's packets reach the other servers, but theirs don't reach the leader. The followers still hear its pings, so they'd keep following. The
  leader gets no replies and closes their connections, so the followers elect a new leader. Only then does the old leader step down for lack of a
  quorum. It sends its vote but hears no reply, so it can't rejoin until the partition heals.
clients:
  - name: alice
    timeout: 40s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - pick: leader
    as: deaf
  - pick: followers
    as: others
  - cut: others > deaf
  - until: deaf noted left-role why=no-quorum
    within: 30s
  - until: leader is not deaf
    within: 60s
  - wait: 10s
  - check: deaf is LOOKING
  - check: others serving
  - mend: others > deaf
  - until: all serving
    within: 90s
expect:
  - deaf is FOLLOWING
  - same tree on all
  - order:
      - { note: left-role, at: others, why: leader-lost }
      - { note: established, epoch: 2 }
      - { note: left-role, at: deaf, why: no-quorum }
  - holds: [I-LEAD, I-LOSS]
begin: /a = 1 on leader && alice is idle
