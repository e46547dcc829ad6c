# yaml-language-server: $schema=../scenario.schema.json
name: Counting on a connected majority
about: >
  Four links fail among five servers. s1, s3, and s4 can all still reach each other, but there's no leader, because s4 passes on votes for s5,
  which only s4 can reach.
ensemble: { servers: 5 }
script:
  - until: all serving
  - wait: 1s
  - say: Three of five servers are a quorum, so you'd expect any three that can reach each other to elect a leader.
  - cut: [s1 <> s5, s2 <> s5, s3 <> s5, s1 <> s2]
  - delay: { type: NOTIFICATION, from: s5, to: s4, by: 50ms } # s4 would miss a vote that came before it had left s5
  - until: no leader
  - wait: 60s
  - check: no leader
  - say: >-
      A minute later, there's still no leader. s1, s3, and s4 are such a quorum, but s5's vote beats theirs, and s4 passes it on. So they keep
      electing a server that most of them can't reach.
  - kill: s5
  - until: leader elected
  - say: >-
      Without s5, they elect a leader. If a partial partition blocks elections, repair the links, or stop every server outside one fully
      connected quorum. The attempts that are under way must still time out, which can take minutes.
begin: all serving
beats:
  - say: >
      Any three of five should be enough.
      Three servers are a quorum, so you'd expect any three that can reach each other to elect a leader. For now, every
      link works, and s5 leads.
    draw: []
    show: s5
  - say: >
      Four links have failed.
      s5 can only reach s4, and s1 can't reach s2. That leaves s5 without a quorum, so it will step down. But s1, s3,
      and s4 can all still reach each other.
    show: [s1, s3, s4]
    draw: [votes]
    setup: { wait: 2s }
    ask: Will there be a leader in a minute?
    answers:
      Yes, those three are a quorum:
        when: leader elected
        why: They are, but s5's vote beats theirs, and s4 passes it on.
      No, they'll still be voting:
        when: no leader
        why: s5's vote beats theirs, and s4 passes it on.
    until: 69s
    after: >
      A connected majority has no leader.
      They keep switching their votes to s5, which most of them can't reach. Even if another server wins a round, no
      quorum stays to follow it.
  - say: >
      The cure is to stop s5.
      Without its vote, the others elect a leader. Repair the links, or stop every server outside one fully
      connected quorum. Servers that are trying to follow s5 must still time out, which can
      take minutes.
    show: [s5, leader]
    draw: []
    until: leader elected
