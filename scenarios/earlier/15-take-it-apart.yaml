# yaml-language-server: $schema=../scenario.schema.json
name: Break it yourself
about: >
  Four challenges to solve on your own. In the last one, the servers have a bug: they ack writes before they're on disk.
timing: simple
mutations: ack-before-fsync
clients: [{ name: alice, servers: s3, timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /sign open
    expect: /sign
expect:
  - /sign = open on all
beats:
  - say: >
      You know how it works, so now break it. There are four challenges. Try each one yourself, in as few actions as you can. The button
      shows one solution.
    show: stage
    until: 4s
  - say: >
      Challenge 1: make two servers disagree. You don't need a fault for this one, just a write and the right moment to pause.
    show: logs
    do: { alice: set /sign closed }
    hint: Servers don't all apply a committed write at the same moment.
    goal: different trees on all
  - say: >
      One server has applied the write. Another hasn't, but it will in a moment. This is the window in which reads can be stale.
    show: logs
    until: 3s
  - say: >
      Challenge 2: get two leaders at once. Keep every server running.
    show: stage
    do: { partition: [[s3]] }
    hint: How does a leader learn that it's been replaced?
    goal: 2 of all are LEADING && all is not down
  - say: >
      That's two leaders, but not for long. Challenge 3 is to have no leader at all, again with all three servers running.
    show: stage
    do: { partition: [[s1], [s2], [s3]] }
    hint: Make sure no two servers can talk.
    goal: all is LOOKING
  - say: Time to reset. Kill all three.
    show: stage
    do: { kill: all }
  - say: Heal the network and restart the servers.
    show: stage
    do: { calm: all }
    until: 5s
  - say: >
      Challenge 4: lose a confirmed write. That should be impossible, but from now on these servers have a bug: they ack writes before
      they're on disk. Slow disks will help you.
    show: stage
    bugs: true
    do: { disk: { server: all, slow: 1000 } }
  - say: Alice sells her shop and updates the sign. The disks are slow now.
    show: alice
    do: { alice: set /sign sold }
    ask: Will she have to wait for a disk?
    answers:
      Yes, as always:
        when: otherwise
        why: She normally would, but these servers ack without waiting for fsync.
      No, she gets a reply right away: /sign = sold on leader
    until: 100ms
  - say: Now be quick. Cut the power to every server before any fsync finishes.
    show: stage
    do: { power-loss: all }
    until: 1s
  - say: The power comes back. The disks are fast again.
    show: logs
    do: { calm: all }
    ask: What will the sign say?
    answers:
      Sold, since a quorum acked:
        when: /sign = sold on leader
        why: The servers acked before the write was on disk, so it didn't survive.
      Closed: /sign = closed on leader
      Open:
        when: otherwise
        why: The sign changed to "closed" much earlier, and that write reached disk.
    until: leader elected
  - say: >
      You've violated an invariant, and you know why. For a fifth challenge, pick a bug from the bug catalog and write the shortest scenario
      that reproduces it.
    show: stage
try:
  Try again with slow disks: [{ disk: { server: all, slow: 1000 } }, { alice: set /sign bankrupt }]
next: [bugs/zookeeper-4646, bugs/zookeeper-2845]
