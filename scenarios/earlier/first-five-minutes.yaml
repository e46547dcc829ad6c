# yaml-language-server: $schema=../scenario.schema.json
name: The first five minutes
about: >
  Introduces leaders, quorums, and epochs. Three servers elect a leader and commit a write, then lose two leaders in a row.
timing: simple
clients: [alice]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - disk: { server: s1, slow: 200 }
  - alice: create /motd hello
    expect: /motd
  - disk: { server: s1, slow: 1 }
expect:
  - leader is s3
  - /motd = hello on leader
beats:
  - say: >
      Three servers store the same data. That way, no single failure can take it down. They've just started with empty disks, and there's no
      leader yet.
    show: stage
    until: all is LOOKING
  - say: >
      First, they elect a leader. Each votes for the server with the newest data. If there's a tie, the highest server ID wins.
    ask: Who will be the leader?
    answers: { s1: leader is s1, s2: leader is s2, s3: leader is s3 }
    until: leader elected
  - say: >
      The leader is the one with the crown. Every write goes through it, and it decides their order. The others are followers, which sync
      with the leader before serving clients.
    show: leader
    until: all serving
  - say: >
      Now Alice writes. The leader proposes her write, and each server logs it to disk before acknowledging it. But s1's disk is very slow
      today.
    show: s1
    ask: Will Alice have to wait for it?
    answers:
      Yes, all three must log it: /motd exists on leader && s1 has synced 1.2
      No, two out of three is enough: otherwise
    until: /motd exists on leader
  - say: >
      Two out of three is a majority, or quorum. Any two quorums share a server, so a write that a quorum has logged is never lost. Without
      a quorum, the ensemble stops.
    show: stage
  - say: >
      Let's see how it handles a crash. Kill the leader and watch the other two.
    show: leader
    do: { kill: leader }
    until: no leader
  - say: >
      A leader's term is called an epoch. Epochs are numbered so that servers can ignore an old leader. That was epoch 1, and the two
      remaining servers are still a quorum.
    ask: What will they do?
    answers:
      Wait for the old leader: otherwise
      Elect a leader for epoch 1: leader has currentEpoch 1
      Elect a leader for epoch 2: leader has currentEpoch 2
    until: leader elected
  - say: >
      There's a new leader and a new epoch. Alice's write survived because one of the two had logged it.
    show: logs
    until: 1s
  - say: >
      Two servers are left. What if this leader dies too?
    show: leader
    do: { kill: leader }
    ask: Will the last server become the leader?
    answers:
      Yes, someone has to: leader elected
      No, one isn't a quorum: otherwise
    until: 5s
  - say: >
      It keeps asking for votes, but gets no reply. It has to wait, because the other two might be running elsewhere with their own leader.
      Restart them.
    do: { start: all except s1 }
    until: leader elected
  - say: >
      Leaders, quorums, and epochs are the core ideas. Now it's your turn. Step through the run, or click a server to break it.
    show: timeline
try:
  Kill the leader again: { kill: leader }
  Isolate the leader: { partition: [[leader], rest] }
next: lessons/02-one-two-done
