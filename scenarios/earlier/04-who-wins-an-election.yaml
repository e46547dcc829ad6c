# yaml-language-server: $schema=../scenario.schema.json
name: Who wins an election
about: >
  Servers compare votes by epoch, then last zxid, then server ID. That ensures a new leader has every write that a quorum has logged.
timing: simple
clients: [{ name: alice, servers: s1, timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /goals 0
    expect: /goals
expect:
  - leader is s3
  - /goals = 0 on all
beats:
  - say: >
      So far, the highest server ID has always won. If that were the only rule, an out-of-date server could take over and lose committed
      writes. This time, we'll make s1 win.
    show: stage
    until: /goals = 0 on all
  - say: >
      First, s2 has to miss a write. Kill it so that it falls behind.
    show: s2
    do: { kill: s2 }
  - say: >
      Alice records a goal. s1 and s3 log the write and form a quorum. s2 is down, so it misses it.
    show: logs
    do: { alice: set /goals 1 }
    until: s1, s3 has synced 1.3 && alice is idle
  - say: >
      Now the leader dies too. s1 has the write, but one server isn't a quorum. It asks for votes and gets no reply.
    show: s1
    do: { kill: s3 }
    until: 1s
  - say: We'll restart s2. Its ID is higher, but it missed the write.
    show: [s1, s2]
    do: { start: s2 }
    ask: Who will be the leader?
    answers:
      s2, which has the higher ID:
        when: leader is s2
        why: If s2 won, Alice's write would be lost even though she got a success reply.
        click: s2
      s1, which has the write:
        when: leader is s1
        click: s1
      No one, until s3 is back:
        when: otherwise
        why: Any two of the three servers form a quorum.
    until: 3s
  - say: >
      The most up-to-date server wins. Each vote carries the candidate's last zxid, and the server ID only breaks ties. So anything a quorum
      has logged survives into the next epoch.
    show: leader
  - say: We'll restart s3. It has the write and the highest ID.
    show: s3
    do: { start: s3 }
    ask: What will s3 do?
    answers:
      Take over:
        when: leader is s3
        why: IDs only matter in an election, and the ensemble already has a leader.
      Follow s1: leader is s1
      Force a new election:
        when: otherwise
        why: An election blocks all writes, so servers only hold one when they have to.
    until: s3 serving
  - say: >
      A working leader stays in charge. One thing matters even more than the last write: the epoch. A vote from epoch 2 beats any vote from
      epoch 1.
    show: timeline
  - say: Now we'll kill s1. s2 and s3 have the same epoch and last zxid.
    show: [s2, s3]
    do: { kill: s1 }
    ask: Who will be the leader?
    answers:
      s2, which followed s1 longer:
        when: leader is s2
        why: Time spent as a follower doesn't count.
        click: s2
      s3, which has the higher ID:
        when: leader is s3
        click: s3
      No one, because it's a tie:
        when: otherwise
        why: Server IDs are unique, so they always break the tie.
    until: 3s
  - say: >
      Your turn. s3 is the leader, s2 is following, and s1 is down. Make s2 the leader any way you like.
    show: s2
    hint: s2 needs a rival that it can beat.
    do: [{ start: s1 }, { kill: s3 }]
    goal: leader is s2
  - say: >
      Epoch comes first, then zxid, then server ID. That order is why elections never lose a committed write.
    show: timeline
try:
  Start all servers and kill the leader: [{ start: all }, { kill: leader }]
next: lessons/05-two-crowns
