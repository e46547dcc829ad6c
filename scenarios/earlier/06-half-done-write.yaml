# yaml-language-server: $schema=../scenario.schema.json
name: Does an unfinished write survive?
about: >
  The leader crashes mid-write, twice. The first write is lost, but the second survives because one follower had logged it.
timing: simple
clients: [{ name: alice, servers: s3, timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /money 100
    expect: /money
expect:
  - /money = 100 on all
beats:
  - say: >
      You send a payment, and the app freezes. Did it go through? The leader has crashed in the middle of your write. That can end in two
      ways, and we'll try both.
    show: stage
    until: all has applied 1.2
  - say: >
      Case 1: only the leader logs the write. Cut s3's outgoing links. It will still receive messages, but nothing it sends will arrive.
    show: s3
    as: { old: leader }
    do: { cut: old > rest }
  - say: Alice spends 10, which leaves 90.
    show: alice
    do: { alice: set /money 90 }
    ask: Who will log the 90?
    answers:
      Only the leader: 1.3 in log of s3 && 1.3 not in log of s1, s2
      All three:
        when: 1.3 in log of all
        why: s3 sends the proposal, but it never arrives.
      No one:
        when: otherwise
        why: The leader logs a write without waiting for its followers.
    until: 500ms
  - say: Now s3 loses power. The write isn't committed, and the others have to elect a new leader.
    show: s3
    do: { power-loss: { server: old, keep: all } }
    ask: What will her balance be on the new leader?
    answers:
      100: /money = 100 on leader
      90:
        when: /money = 90 on leader
        why: Only s3 had the 90, and it's down. The other two never saw it.
    until: leader elected
  - say: We'll restart s3 and heal the network. The 90 is still in its log.
    show: logs
    do: { calm: all }
    ask: What will happen to the 90?
    answers:
      s3 has to discard it: 1.3 not in log of s3
      s3 passes it on to the others:
        when: 1.3 in log of all
        why: The new leader was elected without it. Followers copy the leader's log, never the reverse.
      s3 keeps it to itself:
        when: otherwise
        why: Then the servers would disagree forever.
    until: all serving
  - say: >
      The 90 is lost, but that's allowed. Alice never got a success reply, and she's still waiting. Drop her connection, and she'll get
      CONNECTIONLOSS, which means the write may or may not have happened.
    show: alice
    do: { disconnect: alice }
    until: 3s
  - say: >
      Case 2: one follower logs it too. The leader is now s2. Its proposals will reach s1 but not s3, and s1's acks will be lost.
    show: [s1, s2]
    do: { cut: [s1 > s2, s2 > s3] }
  - say: >
      Alice spends 20. The leader and s1 both log the 80, but no ack arrives, so the leader can't commit it.
    show: logs
    do: { alice: set /money 80 }
    until: s1, s2 has synced 2.1
  - say: Now s2 loses power. Once again, the write isn't committed and Alice hasn't had a reply.
    show: s2
    do: { power-loss: { server: s2, keep: all } }
    ask: What will her balance be on the next leader?
    answers:
      100, since 80 wasn't committed:
        when: otherwise
        why: The next leader can't tell whether s2 committed the write, so it has to assume that it did.
      80: /money = 80 on leader
    hint: Who will win the election? Compare their last zxids.
    until: leader elected
  - say: >
      s1 has the latest write, so it wins. It can't tell whether the old leader replied to Alice before crashing, so it commits everything
      in its log, including the 80.
    show: leader
  - say: >
      A write that a quorum has logged survives. Any other may be lost, so after CONNECTIONLOSS, check before you retry.
    show: timeline
try:
  Cut the leader's power during a write: [{ alice: set /money 70 }, { power-loss: leader }]
next: lessons/04-who-gets-the-crown
