# yaml-language-server: $schema=../scenario.schema.json
name: An ack must mean it's on disk
about: >
  Every server loses power at once, twice. No committed write is lost the first time, but one is when the disks lie about fsync.
timing: simple
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /novel title
    expect: /novel
expect:
  - /novel = title on all
beats:
  - say: >
      Lightning knocks out every server at once. Everything in memory is gone. Which of your writes will still be there when the power comes
      back?
    show: stage
    until: /novel = title on all
  - say: Alice saves chapter one of her novel. She gets a success reply.
    show: alice
    do: { alice: set /novel one }
    until: /novel = one on s3 && alice is idle
  - say: Now the power fails. No server shuts down cleanly.
    show: stage
    do: { power-loss: all }
    until: 1s
  - say: The power comes back. Each server recovers from its own disk.
    show: logs
    do: { start: all }
    ask: Will chapter one be there?
    answers:
      Yes: /novel = one on leader
      No, there was no time to save it:
        when: otherwise
        why: Alice only got her reply after a quorum had the write on disk.
    hint: When does a server send its ack?
    until: leader elected
  - say: >
      A server only acks what's on disk. It calls fsync, which waits until the disk confirms that the data is stored. That's the slowest
      part of a write.
    show: logs
    until: 6s
  - say: >
      Some disks cheat. To look fast, they confirm an fsync while the data is still in a volatile cache. Make all three disks do that.
    show: stage
    do: { disk: { server: all, lying: true } }
  - say: Alice saves chapter two.
    show: alice
    do: { alice: set /novel two }
    ask: Will anyone notice that the disks are lying?
    answers:
      No, she gets a success reply: /novel = two on leader
      Yes, the write is rejected:
        when: otherwise
        why: A server has to trust its disk. It has no other way to check that an fsync worked.
    until: /novel = two on s3 && alice is idle
  - say: Now the power fails again.
    show: stage
    do: { power-loss: all }
    until: 1s
  - say: The power comes back.
    show: logs
    do: { start: all }
    ask: What will be left of the novel?
    answers:
      Both chapters, since a quorum acked:
        when: /novel = two on leader
        why: All three servers thought they had stored chapter two, but none of them had.
      Chapter one: /novel = one on leader
      Only the title:
        when: otherwise
        why: Chapter one was saved while fsync still worked.
    until: leader elected
  - say: >
      Chapter two is gone. Alice got a success reply, so Zablab reports an invariant violation. Only the disks were at fault.
    show: stage
  - say: >
      Software can make the same mistake. ZooKeeper once did: after an election, followers acked writes that weren't on disk yet. See
      ZOOKEEPER-4646 in the bug catalog.
    show: stage
  - say: >
      A write is only as durable as your disks.
    show: logs
try:
  Make one disk lie, then cut all power: [{ alice: set /novel three }, { disk: { server: s1, lying: true } }, { power-loss: all }]
next: [lessons/08-bob-in-the-rain, bugs/zookeeper-4646]
