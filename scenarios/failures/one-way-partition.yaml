# yaml-language-server: $schema=../scenario.schema.json
name: One-way partition
about: >
  The leader's packets reach the other servers, but theirs don't reach the leader. TCP's acknowledgments are lost too, so the leader's
  connections soon stop sending, and the followers no longer hear its pings. They time out and elect a new leader, and the old leader steps down for
  lack of a quorum. It sends its vote but hears no reply, so it can't rejoin until the partition heals.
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
      - { note: left-role, at: others, why: leader-silent }
      - { note: established, epoch: 2 }
  - holds: [I-LEAD, I-LOSS]
begin: /a = 1 on leader && alice is idle
