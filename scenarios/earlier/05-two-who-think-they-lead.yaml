# yaml-language-server: $schema=../scenario.schema.json
name: Two leaders at once
about: >
  A partition isolates the leader, and the others elect a new one. There are briefly two leaders, but only one can commit writes.
timing: simple
clients: [{ name: alice, servers: s3, timeout: 40s }, { name: bob, servers: 's1, s2', timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - alice: create /plan A
    expect: /plan
expect:
  - /plan = A on all
beats:
  - say: >
      Can an ensemble have two leaders? After a network partition, two servers may each think they're in charge. What stops them from
      committing conflicting writes?
    show: stage
    until: 3s
  - say: >
      Alice is connected to s3, the leader. Bob is connected to a follower. Partition the network so that s3 and Alice are cut off from
      everyone else.
    show: [s3, alice]
    as: { old: leader }
    do: { partition: [[old, alice], [s1, s2, bob]] }
  - say: No one has noticed yet. Alice changes the plan from A to B.
    show: alice
    do: { alice: set /plan B }
    ask: What reply will she get from s3?
    answers:
      Success, since s3 is the leader:
        when: /plan = B on s3
        why: The leader needs a quorum to commit, and s3 can't reach any followers.
      That s3 is no longer the leader:
        when: s3 is LOOKING
        why: s3 doesn't know that. To s3, a partition looks like slow followers.
      None: otherwise
    until: 2s
  - say: >
      s1 and s2 aren't hearing from the leader. After ten seconds, they'll time out and elect a new one.
    show: [s1, s2]
    ask: Who will be the leader then?
    answers:
      Still s3:
        when: leader is s3
        why: s3 thinks so, but the others have stopped waiting for it.
        click: s3
      s2, because s3 was voted out:
        when: otherwise
        why: The partition keeps s3 from finding that out.
        click: s2
      Both s2 and s3: s2 is LEADING && s3 is LEADING
    hint: Who could tell s3 about the election?
    until: s2 serving && leader is s2
  - say: >
      Now there are two leaders. s3 leads epoch 1, and s2 leads epoch 2. That's harmless because s3 is alone, and only s2 has a quorum.
    show: [s2, s3]
  - say: Bob changes the plan to C. His leader has a quorum.
    show: bob
    do: { bob: set /plan C }
    until: /plan = C on s2 && bob is idle
  - say: >
      What about s3? A leader tracks which followers are responding. If it goes too long without a quorum, it steps down.
    show: s3
    until: old is LOOKING
  - say: >
      s3 is now on its own. Suppose an operator shuts it down to investigate. Kill s3.
    show: s3
    do: { kill: old }
  - say: We'll heal the network and restart s3. Its log has plan B, but s1 and s2 have plan C.
    show: logs
    do: { calm: all }
    ask: Which plan will s3 end up with?
    answers:
      B, because it came first:
        when: /plan = B on s3
        why: B came first, but it never reached a quorum.
      C, because a quorum has it: /plan = C on s3
      A, since they disagree:
        when: /plan = A on s3
        why: Servers don't compromise. C is committed, so it stays.
    until: all serving
  - say: >
      s3 now follows s2, and plan B is gone. Alice never got a success reply for it. All she saw was a lost connection.
    show: [s3, alice]
  - say: >
      Only one leader can commit. Two servers may think they're leading, but only one has a quorum.
    show: timeline
try:
  Isolate every server: { partition: [[s1], [s2], [s3]] }
  Isolate the leader with Alice: { partition: [[leader, alice], rest] }
next: lessons/03-did-it-happen
