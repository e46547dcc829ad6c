# yaml-language-server: $schema=../scenario.schema.json
name: Discovery and new epochs
about: >
  Winning the election doesn't make a leader. Step through discovery, Zab's first phase, in which a quorum promises to ignore every earlier
  epoch. Introduces acceptedEpoch and currentEpoch.
timing: simple
ensemble: { servers: 3, tickTime: 500ms, maxSessionTimeout: 60s }
clients: [{ name: alice, servers: s3, timeout: 40s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /note "Meet Bob at 7"
  - until: all has synced 1.2
begin: /note = Meet Bob at 7 on all && all has synced 1.2 && alice is idle
expect:
  - /note = Meet Bob at 7 on all
beats:
  - say: >
      Let's change leaders in slow motion.
      We'll kill s3. The other two will enter the LOOKING state and elect s2. From then on, we'll hold up their messages and deliver them
      one at a time.
    show: [s2, s3]
    draw: [epoch, acceptedEpoch, phases]
    do: [{ hold: { type: FOLLOWERINFO, from: s1, to: s2 } }, { kill: s3 }]
    ask: Can s2 serve clients as soon as it wins?
    answers:
      Yes, a quorum voted for it:
        when: s2 serving
        why: Votes aren't saved, and they bind nobody. s2 is only a prospective leader until it gets through discovery and synchronization.
      No, winning isn't enough:
        when: s2 is LEADING && s2 not serving
        why: It's only a prospective leader. It has to get through discovery and synchronization before it can broadcast.
    until: s2 is LEADING && FOLLOWERINFO from s1 to s2 in flight
    after: >
      The election is only a suggestion.
      The Zab paper calls it a leader oracle. If it picks badly, or picks two servers, Zab may get stuck for a while. That only hurts liveness. The next two
      phases keep the data safe, whatever the timing.
  - say: >
      First, s2 needs an epoch.
      Each server keeps acceptedEpoch, the highest epoch that it has agreed to. s1 reports its own, 1, in FOLLOWERINFO. With s2's own report, that makes a quorum.
    show: [s1, s2]
    stress: [acceptedEpoch]
    do: [{ hold: { type: LEADERINFO, from: s2, to: s1 } }, { release: { type: FOLLOWERINFO, from: s1, to: s2 } }]
    ask: What will s2 do?
    answers:
      Carry on with epoch 1:
        when: otherwise
        why: s3 may have used zxids in epoch 1 that s2 never saw. So s2 proposes 2, one more than the highest epoch reported.
      Propose epoch 2:
        when: s2 has acceptedEpoch 2
        why: It takes the highest epoch that the quorum reported, and adds one. Its zxids will then come after every earlier leader's.
      Wait for s3's report:
        when: s2 has acceptedEpoch 1
        why: s3 may never return, and a quorum is enough. Every earlier leader's quorum overlaps this one, so s2 can safely propose 2.
    until: LEADERINFO from s2 to s1 in flight
  - say: >
      s2 asks s1 to promise.
      LEADERINFO carries the new epoch. Besides acceptedEpoch, s1 keeps currentEpoch: the epoch of the last leader
      whose history it adopted. That's the number that elections compare.
    show: s1
    stress: [epoch, acceptedEpoch]
    do: [{ hold: { type: ACKEPOCH, from: s1, to: s2 } }, { release: { type: LEADERINFO, from: s2, to: s1 } }]
    ask: Which will s1 change to 2?
    answers:
      Only acceptedEpoch:
        when: s1 has acceptedEpoch 2 && s1 has currentEpoch 1
        why: s1 saves it to disk before it replies. It doesn't have s2's history yet, so currentEpoch stays at 1.
      Only currentEpoch:
        when: s1 has acceptedEpoch 1 && s1 has currentEpoch 2
        why: That would claim that s1 has s2's history, which it hasn't seen. For now, it only saves acceptedEpoch.
      Both:
        when: s1 has acceptedEpoch 2 && s1 has currentEpoch 2
        why: Raising currentEpoch now would let s1 win elections with a history that it doesn't have. It only saves acceptedEpoch.
    until: ACKEPOCH from s1 to s2 in flight
    after: >
      With ACKEPOCH, s1 promises.
      It says: I'll never follow an earlier epoch, or promise this one again. It also reports s1's currentEpoch and last zxid.
  - say: >
      The promise never arrives.
      We'll kill s1 and s2 while ACKEPOCH is still on its way, so nobody ever leads epoch 2. Then we'll start s1 and s3.
    show: [s1, s3]
    stress: [epoch, acceptedEpoch]
    do: [{ kill: 's1, s2' }, { start: 's1, s3' }]
    ask: Which epoch will the next leader use?
    answers:
      2, since it's unused:
        when: leader has currentEpoch 2
        why: For all s1 knows, its ACKEPOCH reached s2, which now leads epoch 2. s1 reports acceptedEpoch 2 from its disk, so s3 picks 3.
      3, skipping one:
        when: leader has currentEpoch 3
        why: s1's promise is on its disk, so it reports 2 and s3 picks 3. Skipping an epoch is harmless, but reusing one isn't.
    until: s1, s3 serving
  - say: >
      Why does s1 have to promise?
      Let's start over, and this time s3 was only frozen. s1 and s2 have accepted epoch 2, but s2 isn't established yet. We'll wake s3,
      which still thinks it leads, and Alice will ask it to write 9.
    show: [s3, alice]
    rewind: 1
    stress: [acceptedEpoch]
    setup: [{ hold: { type: ACKEPOCH, from: s1, to: s2 } }, { pause: s3 }, { until: ACKEPOCH from s1 to s2 in flight }]
    do: [{ alice: set /note "Meet Bob at 9" }, { resume: s3 }]
    ask: Can s3 still commit in epoch 1?
    answers:
      Yes, it has no successor yet:
        when: alice got ok from set
        why: It doesn't take a successor to end an epoch. s3 needs an ack from s1 or s2, and their promise forbids that, so it steps down.
      No, it has lost its followers:
        when: alice got CONNECTIONLOSS
        why: s1 and s2 have promised to ignore epoch 1, so s3 can't get a second ack. It steps down, and Alice gets CONNECTIONLOSS.
    until: once s3 is LOOKING && alice got CONNECTIONLOSS
    after: >
      A quorum of promises freezes the past.
      No earlier leader can get a quorum of acks anymore. So every write that an earlier epoch committed is already in the log of at least
      one server that promised.
  - say: >
      What if a follower knows more?
      We've started over again. s3 logged a 9 that nobody else has, and crashed. Now it will restart and join s2's discovery, reporting a
      more recent history than s2's own.
    show: [s2, s3]
    rewind: 1
    draw: [zxid, epoch, phases]
    stress: [zxid]
    setup:
      - cut: s3 > rest
      - alice: set /note "Meet Bob at 9"
      - until: s3 has synced 1.3
      - kill: s3
      - hold: { type: ACKEPOCH, from: s1, to: s2 }
      - until: ACKEPOCH from s1 to s2 in flight
      - heal: all
    do: { start: s3 }
    ask: What will s2 do?
    answers:
      Copy s3's history:
        when: 1.3 in log of s2
        why: That's what the paper's leader does, but ZooKeeper's never fetches a history. It turns s3 away.
      Make s3 discard the 9:
        when: 1.3 not in log of s3
        why: Without a quorum of promises, s2 can't know that the 9 wasn't committed. It turns s3 away.
      Refuse to lead s3:
        when: once s2 noted follower-ahead
        why: For all s2 knows, the 9 was committed. It turns s3 away.
    until: once s2 noted follower-ahead
    after: >
      The most recent history has to win.
      That means the highest currentEpoch in the quorum, and then the highest zxid. The paper's leader fetches that history. ZooKeeper saves
      the transfer by electing the server that already has it.
  - say: >
      Make two servers propose the same epoch.
      We've started over and killed s3. s2 has just picked epoch 2, but its LEADERINFO is stuck on the way to s1. Kill and start servers so
      that s3 becomes the leader of epoch 2.
    show: [s2, s3]
    rewind: 1
    draw: [epoch, acceptedEpoch, phases]
    setup: [{ hold: { type: LEADERINFO, from: s2, to: s1 } }, { kill: s3 }, { until: LEADERINFO from s2 to s1 in flight }]
    par: 2
    allow: [kill, start]
    goal:
      s3 has picked epoch 2: s3 is LEADING && s3 has acceptedEpoch 2
      A quorum has made it the leader of that epoch: leader is s3 && s3 serving && s3 has currentEpoch 2
    lost:
      s2 got a quorum of promises for epoch 2, so nobody else can lead it.: s2 has currentEpoch 2
      A server in the new quorum had already accepted epoch 2, so the leader picked 3.: [s1 has acceptedEpoch 3, s3 has acceptedEpoch 3]
    hint: s3 picks its epoch from the reports of one quorum. Which servers have never heard of epoch 2?
    do: [{ kill: s2 }, { start: s3 }]
    solution: Kill s2 and start s3, so that the new quorum consists of the two servers whose acceptedEpoch is still 1.
    wrong:
      Just start s3: { start: s3 }
      Pair s3 with s2: [{ kill: s1 }, { start: s3 }]
    right:
      Restart s1 too: [{ kill: 's1, s2' }, { start: 's1, s3' }]
    after: >
      Two proposed it, but only one can lead it.
      s1 promises epoch 2 only once, so s2 can never get a quorum for it. Each epoch has at most one established leader, which is why a zxid
      always means the same write.
try:
  Bring s2 back: { start: s2 }
  Bring s2 back and kill the leader: [{ start: s2 }, { kill: leader }]
next: [lessons/on-two-disks, bugs/no-discovery]
