# yaml-language-server: $schema=../scenario.schema.json
name: Locks and fencing
about: >
  Build a lock from ephemeral sequential znodes and watches. Then see why a lock alone can't stop a client that was paused while holding it,
  and how fencing can.
timing: simple
ensemble: { servers: 3, tickTime: 500ms }
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2, timeout: 3s, connectDelay: 20ms }, { name: carol, servers: s3 }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - alice: create /window
    expect: /window
  # Use up sequence number 0, so that the lock znodes are numbered from 1.
  - alice: create -s /window/x-
    expect: /window/x-0000000000
  - alice: delete /window/x-0000000000
  - bob: sync /
  - carol: sync /
  - alice: lock /window
  - bob: lock /window
    async: true
  - wait: 100ms
  - carol: lock /window
    async: true
  - wait: 100ms
  - link: { from: s3, to: carol, latency: 10ms } # slow enough to see whether she is notified
  - alice: create /table free
    expect: /table
begin: /table = free on all && alice is idle
expect:
  - /table = free on all
beats:
  - say: >
      Three people want the window table.
      They each take a number by creating an ephemeral, sequential znode under /window. Sequential means that ZooKeeper appends a counter to
      the name. The lowest number holds the lock. That's Alice, with Bob and Carol behind her.
    figure: clients
    show: [alice, bob, carol]
    withhold: [watches]
    draw: [zxid, epoch, sessions]
    panes: [znodes]
  - say: >
      Alice releases the lock.
      She'll do that by deleting her znode. Bob and Carol are both waiting for their turn.
    show: alice
    withhold: [watches]
    panes: [znodes]
    do: { alice: unlock /window }
    ask: Who will be notified?
    answers:
      Only Bob, who's next:
        when: otherwise
        why: Each client watches only the znode just ahead of its own. That avoids the herd effect, where every waiting client wakes up even though only one can get the lock.
        click: bob
      Both Bob and Carol:
        when: once EVENT from s3 to carol in flight
        why: Carol is watching Bob's znode, which hasn't changed. Waking every waiting client would be wasted work, known as the herd effect.
    until: bob is idle && alice is idle
  - say: >
      Bob gets the lock, then freezes.
      He's about to write his name to /table when his app stops running, as it might during a long garbage collection pause. We'll keep it
      paused for six seconds. His session timeout is three.
    show: bob
    panes: [znodes]
    do: { pause: bob }
    ask: What will happen to Carol?
    answers:
      She'll get the lock:
        when: carol is idle
        why: Bob's heartbeats stop, so his session expires and his znode is deleted. That leaves Carol with the lowest number.
      She'll wait until Bob resumes:
        when: otherwise
        why: Bob's znode is ephemeral. His heartbeats stop, his session expires, and the lock passes to Carol.
    until: 6s
  - say: >
      Carol takes the table.
      Bob's session has expired, so Carol holds the lock and writes her name to /table. Meanwhile, Bob's app resumes exactly where it left
      off: just before its own write.
    show: [carol, bob]
    button: Let Carol write and resume Bob
    panes: [znodes]
    do: [{ carol: set /table "Carol" }, { resume: bob }]
    until: /table = Carol on all && carol is idle && bob is closed
  - say: >
      Bob still thinks he holds the lock.
      His client library reports Expired, but his app is careless. It just opens a new session and goes ahead with the write.
    show: bob
    panes: [znodes]
    do: [{ open: bob }, { bob: set /table "Bob" }]
    ask: Will ZooKeeper reject Bob's write?
    answers:
      Yes, Carol holds the lock:
        when: /table = Carol on leader
        why: ZooKeeper doesn't know that the znodes under /window are meant to protect /table. Bob has just overwritten Carol's name.
      No, it will go through:
        when: /table = Bob on leader
        why: The lock is only a convention among the clients. Nothing ties it to /table, so Bob overwrites Carol's name.
    until: 2s
  - say: >
      Let's make the write conditional.
      Carol will put her name back. This time Bob will use a multi, a group of operations that succeed or fail together: check that his lock
      znode still exists, and set /table.
    show: bob
    panes: [znodes]
    do: [{ carol: set /table "Carol" }, { bob: guarded-set /window /table "Bob" }]
    ask: Will Bob's write go through this time?
    answers:
      Yes, he has a new session:
        when: /table = Bob on leader
        why: His lock znode was deleted along with his old session. The check fails with NONODE, so the whole multi is rejected.
      No, it will be rejected:
        when: /table = Carol on leader
        why: His lock znode is gone, so the check fails with NONODE and nothing is written.
    until: 1s
    after: >
      That's called fencing.
      Checking the lock first and writing afterward isn't enough, because a client can pause between the two. The system that accepts the
      write has to do the check, as part of the same atomic operation.
  - say: >
      Outside ZooKeeper, use a fencing token.
      If the lock protects a database, send your sequence number with each write. Once the database has seen Carol's 3, it must reject Bob's
      2. Bob's znode is gone, so he's about to get in line again.
    show: bob
    panes: [znodes]
    do: { bob: create -e -s /window/bob- }
    ask: Which number will he get?
    answers:
      1, the lowest that's free:
        when: bob got /window/bob-0000000001
        why: Then he'd jump ahead of Carol. The counter belongs to /window, and it only goes up.
      2, his old one:
        when: bob got /window/bob-0000000002
        why: Then the database couldn't tell his old writes from his new ones. The counter belongs to /window, and it only goes up.
      4, a new one:
        when: bob got /window/bob-0000000004
        why: The counter only goes up, so each holder of the lock has a higher number than the last. That's what makes it a token.
    until: bob got ok from create
  - say: >
      Challenge: take the lock by hand.
      Carol holds a new lock, /booth. Get in line as Alice, and then switch to Carol and delete her znode. Finally, set /table to "Alice", with
      a write that would fail if Alice had lost the lock.
    show: [alice, carol]
    panes: [znodes, console]
    setup:
      - bob: delete /window/bob-0000000004
      - until: bob got ok from delete
      - carol: unlock /window
      - until: carol got ok from unlock
      - carol: create /booth
      - carol: create -e -s /booth/x-
      - until: /booth/x-0000000000 exists on all && carol is idle
    allow: [alice, carol delete, open]
    hint: Take a number with create -e -s /booth/x-, and delete Carol's znode as Carol. The write looks like multi { check PATH; set /table Alice }.
    goal:
      Carol's znode is gone: /booth/x-0000000000 missing on leader
      /table says "Alice": /table = Alice on leader && alice is idle
    lost:
      Alice wrote while Carol still held the lock, so both think that the table is theirs.: alice got ok from any set|create*|delete /table && /booth/x-0000000000 exists on leader
      Alice removed Carol's znode, but Carol still thinks that she holds the lock. Choose Carol in the console, and let her delete it.: alice got ok from any delete /booth/x-0000000000
    survive:
      Alice holds the lock when she writes:
        while: not /table = Alice on leader
        do: { carol: lock /booth }
        lost: carol got ok from lock
        why: Carol asked for the lock just before Alice's write, and got it, because Alice had no number under /booth. Take one with create -e -s /booth/x-.
      The lock passes on if Alice crashes:
        while: not /table = Alice on leader
        do: [{ kill: alice }, { carol: lock /booth }]
        goal: carol got ok from lock
        why: We crashed Alice just before her write. Her number stayed, so Carol waits forever. Delete it, and take an ephemeral one (-e).
      The write can't overwrite the next holder:
        before: [alice set, alice delete, alice multi]
        do:
          - expire: alice
          - until: alice is closed
          - carol: create -e -s /booth/x-
          - carol: set /table Carol
          - open: alice
          - wait: 2s
        lost: alice got ok from any set|delete /table
        why: We let Alice's session expire just before her write. Carol took over and set /table, and Alice overwrote it. Send the write in a multi that checks her own znode under /booth.
      The write fails as soon as she's replaced:
        before: [alice set, alice delete, alice multi]
        do:
          - expire: alice
          - until: alice is closed
          - carol: create -e -s /booth/x-
          - open: alice
          - wait: 2s
        lost: alice got ok from any set|delete /table
        why: Carol had taken over but not written yet, so the version of /table still matched, and Alice's write went through. Check her own znode under /booth instead.
    do:
      - alice: create -e -s /booth/x-
      - alice: ls /booth
      - alice: stat -w /booth/x-0000000000
      - until: alice got ok from stat
      - carol: delete /booth/x-0000000000
      - until: alice got NodeDeleted
      - alice: ls /booth
      - alice: multi { check -v 0 /booth/x-0000000001; set /table Alice }
    solution: Take a number, list the line, watch the znode ahead, list again when it's deleted, and write with a check on your own znode.
    wrong:
      Jump the line:
        - alice: create -e -s /booth/x-
        - alice: multi { check /booth/x-0000000001; set /table Alice }
      Skip the line:
        - carol: delete /booth/x-0000000000
        - alice: set /table Alice
      Write without a fence:
        - alice: create -e -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: set /table Alice
      Check the table:
        - alice: create -e -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: multi { check /table; set /table Alice }
      Rely on the table's version:
        - alice: create -e -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: set -v 3 /table Alice
      Take a persistent number:
        - alice: create -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: multi { check /booth/x-0000000001; set /table Alice }
    right:
      List instead of watching:
        - alice: create -e -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: ls /booth
        - alice: multi { check /booth/x-0000000001; set /table Alice }
      Replace a persistent number:
        - alice: create -s /booth/x-
        - alice: delete /booth/x-0000000001
        - alice: create -e -s /booth/x-
        - carol: delete /booth/x-0000000000
        - alice: multi { check /booth/x-0000000002; set /table Alice }
      Write and release together:
        - alice: create -s -e /booth/alice-
        - alice: get -w -s /booth/x-0000000000
        - carol: delete /booth/x-0000000000
        - wait: 10ms
        - alice: multi { set /table Alice; delete /booth/alice-0000000001 }
try:
  Pause Alice and let Carol ask for the lock: [{ pause: alice }, { carol: lock /booth }]
next: [lessons/your-own-recipe, apps/lock]
