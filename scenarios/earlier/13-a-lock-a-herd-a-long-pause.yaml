# yaml-language-server: $schema=../scenario.schema.json
name: Locks, herds, and long pauses
about: >
  A lock is a queue of znodes in which each client watches the one ahead. A paused client can still write after losing the lock, unless you
  use fencing.
timing: simple
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2, timeout: 6s }, { name: carol, servers: s3 }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - alice: create /key
    expect: /key
  - alice: create /room empty
    expect: /room
  - bob: sync /
  - carol: sync /
  - alice: lock /key
  - bob: lock /key
    async: true
  - wait: 100ms
  - carol: lock /key
    async: true
  - wait: 100ms
  - link: { from: s3, to: carol, latency: 10ms } # slow enough to see whether she gets a watch event
expect:
  - /room = empty on all
beats:
  - say: >
      Three people share one bathroom. Whoever goes in locks the door. But what if they fall asleep in there? Programs that share a printer
      or a file have the same problem.
    show: stage
    until: 3s
  - say: >
      A lock is a queue of znodes. They're ephemeral and sequential, under /key. Alice has the lowest number, so she holds the lock. Bob is
      next, then Carol.
    show: [alice, bob, carol]
  - say: Alice unlocks by deleting her znode. Two clients are waiting.
    show: alice
    do: { alice: unlock /key }
    ask: Who will be notified?
    answers:
      Bob and Carol, and the faster one wins:
        when: EVENT from s3 to carol in flight
        why: You could build it that way, but most clients would wake up for nothing.
      Only Bob:
        when: otherwise
        click: bob
    until: bob is idle
  - say: >
      Each client watches only the znode ahead of it. So just one wakes up. If they all watched the holder, they'd all wake up at once.
      That's the herd effect.
    show: story
  - say: Bob now holds the lock. We'll pause his client, as an overloaded machine might.
    show: bob
    do: { pause: bob }
    ask: What will happen to Carol?
    answers:
      She waits until Bob resumes:
        when: otherwise
        why: Bob's znode is ephemeral, so it's deleted when his session expires.
      She eventually gets the lock: carol is idle
    until: 10s
  - say: >
      Bob's session expired, and his znode is gone. Carol now holds the lock and writes her name to /room.
    show: carol
    do: { carol: set /room carol }
    until: /room = carol on all
  - say: >
      Bob resumes and learns that his session expired.
    show: bob
    do: { resume: bob }
    until: bob is closed
  - say: >
      His client opens a new session. It picks up where it left off, just before writing his name to /room.
    show: bob
    do: { open: bob }
    until: bob is connected
  - say: Carol holds the lock, but Bob is about to write.
    show: [bob, carol]
    do: { bob: set /room bob }
    ask: Will the lock stop him?
    answers:
      Yes, Carol holds it:
        when: otherwise
        why: The lock is only an agreement between clients. ZooKeeper doesn't enforce it on /room.
      No: /room = bob on leader
    until: 1s
  - say: >
      There's a safer way to write. Bob can check that his lock znode still exists and write in the same atomic transaction. Let's try that.
    show: bob
    do: { bob: guarded-set /key /room again }
    ask: Will his write succeed this time?
    answers:
      Yes:
        when: /room = again on leader
        why: His znode was deleted with his old session, so the check fails and nothing is written.
      No: otherwise
    until: 1s
  - say: >
      A lock only tells you when it's your turn. To keep out a former holder, check the lock on every write. That's called fencing.
    show: story
try:
  Pause Carol while Alice waits for the lock: [{ pause: carol }, { alice: lock /key }]
next: [lessons/06-a-fourth-for-free, services/lock]
