# yaml-language-server: $schema=../scenario.schema.json
name: Who becomes the leader?
about: >
  In a leader election, servers compare votes by epoch, then by last zxid, then by server ID. A series of crashes shows why that order
  matters. Introduces epochs and the phases of Zab.
timing: simple
ensemble: { servers: 3, tickTime: 200ms, maxSessionTimeout: 60s }
clients: [{ name: carol, servers: s3, timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: carol is connected
  - carol: create /soup "no nuts"
    expect: /soup
  - until: /soup = no nuts on all
  - kill: s2
  - carol: set /soup "with nuts"
begin: /soup = with nuts on s1, s3 && carol is idle
expect:
  - /soup = with nuts on s1, s3
beats:
  - say: >
      The choice of leader matters.
      Alice is allergic to nuts. Carol changed /soup to "with nuts" while s2 was down. Now we'll kill s3 and restart s2. Each server votes
      for itself, and includes its last zxid: 1.3 for s1, and 1.2 for s2.
    draw: [zxid, votes]
    show: [s1, s2]
    stress: [zxid]
    do: [{ kill: s3 }, { start: s2 }]
    ask: Who will win the election?
    answers:
      s1:
        when: leader is s1
        why: s2 sees that s1 has a higher zxid and switches its vote. That gives s1 a quorum.
        click: s1
      s2:
        when: leader is s2
        why: s2's log is missing a committed write. When it sees that s1 has a higher zxid, it switches its vote to s1.
        click: s2
      Nobody, it's one vote each:
        when: otherwise
        why: It starts out that way. But a server switches its vote as soon as it hears of a better candidate, so s2 votes for s1.
    until: leader elected
  - say: >
      The more up-to-date log won.
      s2 switched its vote to s1, so Carol's warning survived. Now we'll restart s3, the previous leader. Its log is just as up to date as
      s1's.
    show: s3
    do: { start: s3 }
    ask: What will s3 do?
    answers:
      Take over as leader again:
        when: leader is s3
        why: s3 does vote for itself, but the others reply that they already have a leader, so it joins them.
      Follow s1:
        when: leader is s1
        why: s3 learns that a quorum already has a working leader, and joins as a follower.
    until: s3 serving
  - say: >
      What if there's a tie?
      Next we'll kill s1. That leaves s2 and s3, and both of their logs end at zxid 1.3.
    show: [s2, s3]
    do: { kill: s1 }
    ask: Who will win the election?
    answers:
      s2:
        when: leader is s2
        why: Either one would be a safe choice. ZooKeeper breaks the tie by picking the higher server ID, and 3 beats 2.
        click: s2
      s3:
        when: leader is s3
        why: Their logs are identical, so the higher server ID breaks the tie.
        click: s3
      Nobody, they're deadlocked:
        when: otherwise
        why: Every server has a unique ID, and the higher ID breaks the tie.
    until: s2, s3 serving && carol is connected
  - say: >
      Each new leader starts a new epoch.
      s3 won on server ID and now leads epoch 3. A zxid has two parts, the epoch and a counter, so Carol's next write will be 3.1. We'll cut
      a link so that only s3 logs it.
    show: s3
    draw: [zxid, epoch]
    stress: [epoch]
    button: Write “sold out”
    do: [{ cut: s3 > s2 }, { carol: set /soup "sold out" }]
    until: s3 has synced 3.1
  - say: >
      The others move on without s3.
      We'll kill s3 and restart s1. Then s1 and s2 will elect a leader and start epoch 4. Neither of them has ever seen write 3.1.
    show: [s1, s2]
    button: Kill s3 and restart s1
    do: [{ kill: s3 }, { start: s1 }]
    until: s1, s2 serving
  - say: >
      Here's the tricky one.
      We'll kill s2 and restart s3. Votes also include the last epoch the candidate joined. s1 has epoch 4 and zxid 1.3, while s3 has epoch
      3 and zxid 3.1.
    show: [s1, s3]
    draw: [zxid, epoch, votes]
    do: [{ kill: s2 }, { heal: all }, { start: s3 }]
    ask: Who will win the election?
    answers:
      s1:
        when: s1 is LEADING
        why: The epoch is compared first, and 4 beats 3.
        click: s1
      s3:
        when: s3 is LEADING
        why: s3 has the higher zxid, but the epoch is compared first.
        click: s3
    until: s1 is LEADING && s3 is FOLLOWING
    after:
      say: >
        Epoch first, then zxid, then server ID.
        That's how votes are compared. The epoch comes first because a server joins an epoch only after copying that leader's log, which
        includes everything committed earlier. Anything extra in a log from an older epoch was never committed.
      stress: [votes]
  - say: >
      Now s3 has to match its leader.
      s1's log ends at 1.3. s3's has one more write, "sold out", from epoch 3. Besides DIFF and TRUNC, a leader has a third option, called
      SNAP: it can send a snapshot of its whole tree.
    show: [s1, s3]
    draw: [zxid, epoch, sync]
    ask: What will s1 send?
    answers:
      DIFF:
        when: once s1 noted sync-plan mode=DIFF
        why: A DIFF only adds writes, and s3 has one too many. s1 sends SNAP, because TRUNC isn't safe across epochs.
      TRUNC:
        when: once s1 noted sync-plan mode=TRUNC
        why: That works if both logs end in the same epoch. s1 has nothing from epoch 3, so it can't be sure what comes before 3.1 in s3's log. It sends SNAP.
      SNAP:
        when: once s1 noted sync-plan mode=SNAP
        why: s1 has nothing from epoch 3, so it can't be sure where the two logs diverge. Replacing everything is always safe.
    until: s1, s3 serving
    after:
      say: >
        The leader picks the cheapest safe way.
        It sends DIFF if the follower is only a little behind, and TRUNC if the follower has extra writes from an epoch that the leader
        knows. Otherwise, it sends SNAP.
      stress: [sync]
  - say: >
      Challenge: make s2 beat s3.
      s3 wins every tie against s2. Kill and start servers until s2 is the leader, s3 is its follower, and s1 is down.
    show: [s2, s3]
    draw: [zxid, epoch, votes]
    allow: [kill, start]
    hint: The epoch is compared first. Can s2 join an epoch that s3 misses?
    goal: leader is s2 && s2, s3 serving && s1 is down
    do:
      - kill: s3
      - kill: s1
      - start: s1, s2
      - until: s1, s2 serving
      - kill: s1
      - start: s3
    solution: Let s1 and s2 start a new epoch without s3, and then replace s1 with s3, whose vote has the older epoch.
try:
  Restart s1 and kill s2: [{ start: s1 }, { kill: s2 }]
  Kill and restart all three: [{ kill: all }, { start: all }]
next: lessons/05-two-crowns
