# yaml-language-server: $schema=../scenario.schema.json
name: Stale reads and sync
about: >
  Each server answers reads from its own copy of the data, which is fast but can be out of date. See how sync helps, and which ordering
  guarantees a client can always rely on.
timing: simple
check: I-SYNC
clients: [{ name: alice, servers: s2, timeout: 20s }, { name: bob, servers: s1, timeout: 20s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - link: { from: s3, to: s1, latency: 20ms } # slow enough to see s1 fall behind
  - alice: create /note "Meet Bob at 7"
    expect: /note
  - bob: sync /note
begin: /note = Meet Bob at 7 on all && alice is idle && bob is idle
expect:
  - /note = Meet Bob at 7 on all
beats:
  - say: >
      Followers can fall behind.
      Alice is connected to s2, which forwards her writes to the leader. Bob is connected to s1, and the link from the leader to s1 is slow
      today. Alice is about to move their meeting to 8.
    show: [alice, s1]
    draw: [zxid, epoch]
    button: Let Alice write 8
    do: { alice: set /note "Meet Bob at 8" }
    until: /note = Meet Bob at 8 on s2 && alice is idle
  - say: >
      Bob checks the note before he leaves.
      Alice's write is committed, and she has her confirmation. A moment later, Bob asks s1 for the note.
    show: [bob, s1]
    do: { bob: get /note }
    ask: What will Bob read?
    answers:
      Meet Bob at 8:
        when: /note = Meet Bob at 8 on s1
        why: A commit only needs two of the three servers. s1 is the third, and the write hasn't reached it yet.
      Meet Bob at 7:
        when: /note = Meet Bob at 7 on s1 && bob is idle
        why: s1 answers from its own copy, and the write hasn't reached it yet.
      Nothing until s1 catches up:
        when: otherwise
        why: s1 has no idea that it's behind, so it answers right away.
    until: 8ms
    after: >
      That's called a stale read.
      Bob is about to spend an hour waiting in the rain. A server answers reads from its own memory, without asking any other server. That
      makes reads fast, but they can miss writes that are already committed.
  - say: >
      Bob can ask for fresher data.
      ZooKeeper has a request called sync, which tells your server to catch up with the leader. Bob will send a sync, followed immediately
      by another read.
    show: bob
    do: [{ bob: sync /note }, { bob: get /note }]
    ask: Will Bob get his answer as quickly as before?
    answers:
      Yes, reads are always local:
        when: never SYNC from s3 to s1 in flight
        why: The read is local, but s1 handles Bob's requests in order. It has to finish the sync first, and that takes a round trip to the leader.
      No, he'll have to wait:
        when: otherwise
        why: The sync takes a round trip to the leader, and Bob's read is queued behind it.
    until: bob got ok from get
    after:
      say: >
        After the sync, Bob reads 8.
        The leader's reply travels over the same connection as its commits, so it can't overtake them. By the time the sync finishes, s1 has
        applied Alice's write.
      show: [bob, s1]
  - say: >
      Can a client go back in time?
      Alice will now change the note to 9. Every reply includes a zxid, and her client remembers the highest one it has seen. Once again, s1
      will be slow to get the write.
    show: [alice, s1]
    button: Let Alice write 9
    do: { alice: set /note "Meet Bob at 9" }
    until: /note = Meet Bob at 9 on s2 && alice is idle
  - say: >
      Alice tries to switch servers.
      We'll drop her connection to s2 and send her to s1. She has seen zxid 1.5, but s1 is still at 1.4, where the note says 8.
    show: [alice, s1]
    stress: [zxid]
    do: { move: { client: alice, to: s1 } }
    ask: What will s1 do?
    answers:
      Refuse the connection:
        when: once s1 noted connect-refused-newer-zxid
        why: Her client sends its last zxid when it connects. s1 sees that it's behind and turns her away, so she has to try another server.
      Accept the connection:
        when: otherwise
        why: Then Alice could read 8 and see her own write undone. Her client sends its last zxid when it connects, so s1 knows that it's behind and turns her away.
    until: once s1 noted connect-refused-newer-zxid
    after: >
      Here's what you can rely on.
      Writes are linearizable: they take effect one at a time, in an order consistent with real time. Each client's requests run in the
      order it sent them. Reads can be stale, but never older than what that client has seen.
  - say: >
      Challenge: find the loophole in sync.
      A sync checks with the leader, not with a quorum. Bob is now connected to the leader, s3. Make him read an old value right after a
      sync. You can type for both Alice and Bob.
    show: [bob, alice, s3]
    draw: [zxid, epoch, invariants]
    panes: [console]
    setup:
      - wait: 3s
      - move: { client: bob, to: s3 }
      - until: bob is connected to s3 && alice is connected
    allow: [cut, mend, heal, link, break, partition, clock, open, alice, bob]
    hint: Cut s3 off from the other servers, but not from Bob. With a slow clock, it won't notice until long after Alice has written to a new leader.
    goal:
      There's a new leader, and s3 hasn't noticed: 2 of all are LEADING
      Alice changes /note under the new leader: 2 of all are LEADING && then alice got ok from any set|delete /note
      Then Bob syncs, and reads the old value: 2 of all are LEADING && then alice got ok from any set|delete /note && then bob got ok from sync && then bob got ok from any get /note && I-SYNC violated
    lost:
      s3 noticed that it had lost its quorum, so it stopped answering. It measures that timeout with its own clock.: s3 is LOOKING
      Bob has moved to a server that's up to date. Cut s3 off from the other servers, but not from him.:
        - 2 of all are LEADING && bob is connected to s1
        - 2 of all are LEADING && bob is connected to s2
      Alice wrote what the note already said, so Bob's value wouldn't be old. Write something new.: 2 of all are LEADING && then alice got ok from any set|delete /note && same /note on all && alice is idle
    do:
      - clock: { server: s3, speed: 10% }
      - cut: s3 > s1, s2
      - cut: s1, s2 > s3
      - until: s2 is LEADING && s2 serving && alice is connected
      - alice: set /note "Meet Bob at 6"
      - until: alice got ok from set
      - bob: sync /note
      - bob: get /note
    solution: Slow down s3's clock and cut its links, let Alice write to the new leader, and then have Bob sync and read on s3.
    wrong:
      Sync with a working leader: [{ alice: set /note 6 }, { bob: sync /note }, { bob: get /note }]
      Write before reading:
        - clock: { server: s3, speed: 10% }
        - partition: [[s3, bob]]
        - wait: 15s
        - alice: set /note 6
        - bob: create /fresh
        - bob: sync /note
        - bob: get /note
      Read another znode:
        - clock: { server: s3, speed: 10% }
        - partition: [[s3, bob]]
        - wait: 15s
        - alice: set /note 6
        - bob: sync /note
        - bob: get /nope
    right:
      Use a partition:
        - clock: { server: s3, speed: 10% }
        - partition: [[s3, bob]]
        - wait: 15s
        - alice: set /note 6
        - bob: sync /note
        - bob: get /note
    after: >
      An old leader can still answer a sync.
      s3 hadn't stepped down yet, so it answered without asking anyone. Writes don't have that problem, because they need a quorum. If a
      read must be fresh, first wait for a write of your own to succeed.
try:
  Have Alice write while Bob reads: [{ alice: set /note "Meet Bob at 6" }, { bob: get /note }]
next: [lessons/09-a-flag-that-flies-once, failures/stale-sync]
