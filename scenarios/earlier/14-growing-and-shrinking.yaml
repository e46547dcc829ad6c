# yaml-language-server: $schema=../scenario.schema.json
name: Adding and removing servers
about: >
  The list of voting servers is changed by a write called reconfig. A new server syncs before it gets a vote, and an old one gives up its
  vote before it's removed.
timing: simple
ensemble: { servers: 3, reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: 's2, s3', timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /diary monday
    expect: /diary
expect:
  - /diary = monday on all
beats:
  - say: >
      Three servers store Alice's diary. Any two of them form a quorum, but one is about to be retired. Can a fourth replace it without any
      downtime?
    show: stage
    until: /diary = monday on all && alice is connected
  - say: >
      A new server, s4, starts with an empty disk. It gets all the data from the leader.
    show: leader
    do: { add: s4 }
    until: s4 serving
  - say: s4 has caught up and is following the leader. Now we'll kill s1 and s2.
    show: [s3, s4]
    do: { kill: 's1, s2' }
    ask: Can s3 and s4 still commit writes?
    answers:
      Yes, two are enough:
        when: leader elected
        why: It takes two votes. s4 has the data, but it can't vote yet.
      No: otherwise
    hint: Which servers count toward the quorum?
    until: 5s
  - say: >
      A new server gets the data, but no vote. Otherwise, anyone could add a few servers and take over. Restart s1 and s2.
    show: [s1, s2]
    do: { start: 's1, s2' }
    until: all serving && alice is connected
  - say: >
      Changing the list of voters is a write. Alice runs reconfig to add s4 and remove s1.
    show: alice
    do: { alice: 'reconfig -add server.4=s4:2888:3888;2181 -remove 1' }
    ask: Will the ensemble have to stop?
    answers:
      Yes, for a new election:
        when: no leader
        why: The leader proposes the new configuration like any other write and stays in charge.
      No: otherwise
    until: 1s
  - say: >
      During a reconfig, writes need two quorums. They need one in the old configuration and one in the new, so the two can't diverge.
    show: logs
  - say: s1 is no longer a voter, so we can remove it.
    show: s1
    do: { remove: s1 }
    until: 1s
  - say: We'll kill s2 again. As before, that leaves s3 and s4.
    show: [s3, s4]
    do: { kill: s2 }
    ask: Can they commit this time?
    answers:
      Yes: leader elected
      No, two weren't enough before:
        when: otherwise
        why: The voters are now s2, s3, and s4, and any two of them form a quorum.
    until: 5s
  - say: Alice writes her next diary entry.
    show: alice
    do: { alice: set /diary tuesday }
    until: /diary = tuesday on s3 && /diary = tuesday on s4
  - say: >
      Sync a new server before giving it a vote. Take away an old server's vote before removing it. That way, you can replace every server
      in turn without downtime.
    show: stage
    do: { start: s2 }
    until: s2 serving
try:
  Take away the leader's vote: { alice: reconfig -remove 3 }
  Remove a server that's still a voter: { remove: s4 }
next: [lessons/13-now-you, basics/members-change]
