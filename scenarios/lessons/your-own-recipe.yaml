# yaml-language-server: $schema=../scenario.schema.json
name: Write your own recipe
about: >
  Build group membership and an election from plain requests, and fix four common mistakes. Then run the whole election by hand.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  - { name: alice, servers: s1, timeout: 4s }
  - { name: bob, servers: s2, timeout: 4s }
  - { name: carol, servers: s3, timeout: 4s }
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - until: carol is connected
  - carol: create /here
  - until: /here exists on all
  - alice: create -e /here/alice
  - bob: create -e /here/bob
begin: /here/bob exists on all && bob is idle
expect:
  - /here/bob exists on all
beats:
  - say: >
      Who's at the party?
      Each guest creates an ephemeral child of /here. That's the recipe for group membership. Carol will list the children with a watch, and
      then Bob's app will crash.
    show: [carol, bob]
    draw: [sessions]
    panes: [znodes]
    figure: clients
    do: [{ carol: ls -w /here }, { until: carol got ok from ls }, { kill: bob }]
    ask: What will Carol be told?
    answers:
      That Bob has left:
        when: carol got NodeDeleted
        why: Her watch is on /here, so the event only says that its children changed. She has to list them again, with a new watch.
      That the list has changed:
        when: carol got NodeChildrenChanged
        why: The event comes once Bob's session expires, and it doesn't say who left. She lists the children again, with a new watch.
    until: carol got event && /here/bob missing on all
  - say: >
      Alice has brought a friend.
      She's about to add him below her own znode, as /here/alice/dave.
    show: alice
    panes: [znodes]
    do: { alice: create -e /here/alice/dave }
    ask: What will ZooKeeper do?
    answers:
      Create the znode:
        when: alice got ok from create
        why: Its parent exists, but it's ephemeral, so it can't have children. A member's details, such as its address, go in its znode's value.
      Return an error:
        when: alice got NOCHILDRENFOREPHEMERALS
        why: An ephemeral znode can't have children, so it can always be deleted when its session ends. A member's details go in the value.
    until: 20ms
  - say: >
      The simplest election is one znode.
      Bob is back. Everyone tried to create the ephemeral /mic, and Carol succeeded. Alice and Bob got NODEEXISTS, so they watch it, and will
      try again when it's gone. Carol is about to delete it.
    show: [alice, bob, carol]
    panes: [znodes]
    setup:
      - start: bob
      - carol: create -e /mic
      - until: bob is connected && /mic exists on all
      - alice: create -e /mic
      - bob: create -e /mic
      - alice: stat -w /mic
      - bob: stat -w /mic
      - until: alice got ok from stat && bob got ok from stat
    do:
      - carol: delete /mic
      - until: alice got NodeDeleted
      - alice: create -e /mic
      - until: alice got ok from create && bob got NodeDeleted
      - bob: create -e /mic
    ask: Who will wake up and try again?
    answers:
      Only the one who will win:
        when: bob never got event
        why: ZooKeeper fires every watch on a znode. Both wake up and try again, and Bob gets NODEEXISTS for his trouble.
      Both of those who are waiting:
        when: alice got NodeDeleted && bob got NODEEXISTS
        why: Both watches fire, but only one create can succeed. Bob gets NODEEXISTS, and has to watch again.
    until: 20ms
    after: >
      It's simple, but it wakes a herd.
      The paper's simple lock works this way: with a thousand clients waiting, each release causes a thousand writes. It also needs care,
      because after a lost reply, NODEEXISTS can mean that you won. Check the znode's ephemeralOwner before you wait.
    pitfall: pitfalls/watching-your-own-znode
  - say: >
      The party needs exactly one host.
      This time, everyone creates an ephemeral, sequential znode under /host, and the lowest number wins. To avoid a herd, the others each
      watch the znode just ahead of theirs. What could go wrong?
    show: [alice, bob, carol]
    panes: [znodes]
    rewind: 2
    setup: [{ start: bob }, { carol: create /host }, { until: bob is connected && /host exists on all }]
    button: Hold the election
    do:
      - alice: create -e -s /host/n-
      - until: alice got ok from create
      - bob: create -e -s /host/n-
      - until: bob got ok from create
      - carol: create -e -s /host/n-
      - bob: stat -w /host/n-0000000000
      - carol: stat -w /host/n-0000000001
    until: bob got ok from stat && carol got ok from stat && /host/n-0000000002 exists on all
  - say: >
      Bob leaves the line.
      Alice has number 0, Bob has 1, and Carol has 2. Bob is about to delete his znode, which will fire Carol's watch.
    show: [carol, bob]
    panes: [znodes]
    do: [{ bob: delete /host/n-0000000001 }, { until: carol got NodeDeleted }, { carol: ls /host }]
    ask: Who will be the host then?
    answers:
      Carol, whose watch fires:
        when: carol got n-0000000002 from ls
        why: The event only says that Bob is gone. Alice still has number 0, so Carol would be a second host.
      Alice, just as before:
        when: /host/n-0000000000 exists on leader
        why: Alice still has number 0. Carol finds that out by listing the children again.
    until: carol got ok from ls && /host/n-0000000001 missing on all
    after: >
      Rule 1: after every event, list again.
      An event is a reason to look, and never a decision. Only a list in which your znode is the lowest makes you the host.
  - say: >
      Alice leaves at a bad moment.
      Carol's list shows Alice ahead of her. But Alice will delete her znode just before Carol calls "stat -w" on it. Carol will ignore the
      reply, and wait for the event.
    show: [carol, alice]
    panes: [znodes]
    do: [{ alice: delete /host/n-0000000000 }, { until: /host/n-0000000000 missing on all }, { carol: stat -w /host/n-0000000000 }]
    ask: When will her watch fire?
    answers:
      Right away:
        when: carol got event
        why: A watch only reports later changes. The znode is already gone, and its name won't be used again, so she waits forever.
      Never:
        when: carol got NONODE && carol never got event
        why: She's now waiting for that znode to be created, and its name won't be used again. The party has no host.
    until: 3s
    after: >
      Rule 2: check the reply that sets a watch.
      The read and the watch are one atomic step, so wait for the event only if the reply says that the znode exists. After NONODE or
      CONNECTIONLOSS, list again.
  - say: >
      Alice's reply gets lost.
      Carol is hosting, and Alice wants back in. She'll get CONNECTIONLOSS while slow disks are still logging her create.
      She'll list /host on another server, and retry if she isn't there. Then Carol will resign.
    show: [alice, carol]
    panes: [znodes]
    withhold: [replies]
    do:
      - disk: { server: all, slow: 500 }
      - alice: create -e -s /host/n-
      - wait: 20ms
      - move: { client: alice, to: s2 }
      - until: alice got CONNECTIONLOSS && alice is connected
      - alice: ls /host
      - until: alice got n-0000000002 from ls
      - disk: { server: all, slow: 1 }
      - alice: create -e -s /host/n-
      - until: alice got ok from create
      - carol: delete /host/n-0000000002
    ask: Will Alice take over?
    answers:
      Yes, she's the only one left:
        when: alice got /host/n-0000000003 from create
        why: Her list came before her first create committed. She's in line twice, as 3 and 4, but she only knows about 4. Number 3 is ahead of it, and lasts as long as her own session.
      No, she'll keep waiting:
        when: alice got /host/n-0000000004 from create && /host/n-0000000003 exists on leader
        why: Her list came before her first create committed. Her retry made number 4, so she's stuck behind her own number 3. It won't go away while her session lives.
    until: /host/n-0000000002 missing on all && carol is idle
    after: >
      Rule 3: sync, then look for your znode.
      Put a unique ID in its name. After CONNECTIONLOSS, sync and list. Use that znode if its ephemeralOwner is your current session.
      Otherwise create another, but keep looking, and delete the first if it turns up.
    pitfall: pitfalls/trusting-an-empty-list
  - say: >
      The host loses her connection.
      Alice has sorted that out and is hosting, with Bob next in line. We'll cut her off from every server. She plans to keep hosting until
      ZooKeeper tells her that her session has expired.
    show: [alice, bob]
    panes: [znodes]
    setup:
      - alice: delete /host/n-0000000004
      - bob: create -e -s /host/n-
      - bob: stat -w /host/n-0000000003
      - until: bob got ok from stat && alice got ok from delete && /host/n-0000000004 missing on all
    do: { partition: [[alice]] }
    ask: Which will happen first?
    answers:
      Alice hears Expired:
        when: alice is closed
        why: No server can reach her to say so. Her session expires and Bob takes over, while all she has seen is Disconnected.
      Bob takes over:
        when: alice is connecting
        why: All she has seen is Disconnected, so there are now two hosts. No server can reach her. Since 3.9.3, her library reports Expired by itself, but here that comes later.
    until: bob got NodeDeleted
    after: >
      Rule 4: stop at Disconnected.
      Resume only once a multi that checks your znode succeeds. Even Disconnected can come after you've been replaced, as when you're paused
      or your server has lost its leader. So fence every write, too.
    pitfall: pitfalls/leading-until-disconnected
  - say: >
      Alice's connection comes back.
      Her client will reach a server, which will tell it that the session has expired. Her app will then open a new session, and list /host.
    show: [alice, bob]
    withhold: [panes, replies]
    panes: [znodes]
    do: [{ heal: all }, { until: alice is closed }, { open: alice }, { until: alice is connected }, { alice: ls /host }]
    ask: Where will she be in the line?
    answers:
      First, with her old number:
        when: /host/n-0000000003 exists on leader
        why: Number 3 was deleted with her old session. Only Bob is in line, and he's the host.
      Last, behind Bob:
        when: /host/n-0000000006 exists on leader
        why: Nothing puts her back in line. A new session has no znodes, so she has to create one herself.
      Nowhere, she's not in it:
        when: alice got n-0000000005 from ls
        why: Her znodes and watches ended with her session. After Expired, forget what you held, and start the recipe from the top.
    until: alice got ok from ls
  - say: >
      Become the DJ, by the rules.
      You're Carol, and your create under /dj just ended in CONNECTIONLOSS. Find your place in line, and wait your turn. To move things along,
      click Bob and Alice to kill them.
    show: carol
    panes: [console]
    setup:
      - alice: create /music polka
      - alice: create /dj
      - alice: create -e -s /dj/alice-
      - until: /dj/alice-0000000000 exists on all
      - bob: create -e -s /dj/bob-
      - until: bob got ok from create
      - cut: s3 > carol
      - carol: create -e -s /dj/carol-
      - until: /dj/carol-0000000002 exists on all
      - disconnect: carol
      - heal: all
      - until: carol got CONNECTIONLOSS && carol is connected
    allow: [carol, kill, open]
    goal:
      Nobody is ahead of you in line: /dj/alice-0000000000 missing on leader && /dj/bob-0000000001 missing on leader
      Set /music to "jazz", in a way that only the DJ can: /music = jazz on leader && carol is idle
    lost:
      Someone was still ahead of you, so the party has two DJs. Only a list in which you're first says that it's your turn.:
        - carol got ok from any set|delete /music && /dj/alice-0000000000 exists on leader
        - carol got ok from any set|delete /music && /dj/bob-0000000001 exists on leader
      You deleted someone else's znode. Carol can't know that its owner has stopped, so wait for that session to expire.: carol got ok from any delete /dj/alice-0000000000|/dj/bob-0000000001
      Only Alice and Bob are in your way. Carol and the servers have to keep running.: [carol is down, 1 of all are down]
    hint: Run "sync /dj" and "ls /dj". Watch the znode just ahead with "stat -w", kill its owner, wait, and list again. Fence the write with a multi.
    survive:
      The next DJ gets a turn:
        while: not /music = jazz on leader
        do:
          - start: bob
          - until: bob is connected
          - bob: create -e -s /dj/bob-
          - until: bob got ok from create
          - carol: delete /dj/carol-0000000002
        lost: carol got ok from delete /dj/carol-0000000002 && 2 of /dj/* exist on leader
        why: Your first create had worked, so you were in line twice. We let Carol resign, and Bob is stuck behind her other znode. Delete the extra one.
      The write can't overwrite the next DJ:
        before: [carol set, carol delete, carol multi]
        do:
          - expire: carol
          - until: carol is closed
          - start: bob
          - until: bob is connected
          - bob: create -e -s /dj/bob-
          - bob: set /music rock
          - open: carol
          - wait: 2s
        lost: carol got ok from any set|delete /music
        why: We let Carol's session expire just before her write. Bob took over and set /music, and Carol overwrote it. Send the write in a multi that checks her own ephemeral znode under /dj.
      The write fails as soon as she's replaced:
        before: [carol set, carol delete, carol multi]
        do:
          - expire: carol
          - until: carol is closed
          - start: bob
          - until: bob is connected
          - bob: create -e -s /dj/bob-
          - open: carol
          - wait: 2s
        lost: carol got ok from any set|delete /music
        why: Bob had taken over but not written yet, so the version of /music still matched, and Carol's write went through. Check her own ephemeral znode under /dj instead.
    do:
      - carol: sync /dj
      - carol: ls /dj
      - carol: stat -w /dj/bob-0000000001
      - until: carol got ok from stat -w /dj/bob
      - kill: bob
      - until: carol got NodeDeleted from /dj/bob
      - carol: ls /dj
      - carol: stat -w /dj/alice-0000000000
      - until: carol got ok from stat -w /dj/alice
      - kill: alice
      - until: carol got NodeDeleted from /dj/alice
      - carol: ls /dj
      - until: carol got carol-0000000002 from ls
      - carol: multi { check /dj/carol-0000000002; set /music jazz }
    solution: Sync, find your znode in the list, watch Bob's, list again, watch Alice's, list again, and write in a multi that checks your znode.
    wrong:
      Create again:
        - carol: create -e -s /dj/carol-
        - kill: alice, bob
        - wait: 5s
        - carol: multi { check /dj/carol-0000000002; set /music jazz }
      Trust the event:
        - carol: stat -w /dj/bob-0000000001
        - kill: bob
        - wait: 5s
        - carol: multi { check /dj/carol-0000000002; set /music jazz }
      Write without a fence:
        - kill: alice, bob
        - wait: 5s
        - carol: ls /dj
        - carol: set /music jazz
    right:
      List again after NONODE:
        - carol: sync /dj
        - carol: getChildren /dj
        - kill: alice, bob
        - wait: 5s
        - carol: stat -w /dj/bob-0000000001
        - carol: ls /dj
        - carol: multi { check /dj/carol-0000000002; set /music jazz }
      Remove a second znode:
        - carol: create -e -s /dj/carol-
        - carol: delete /dj/carol-0000000003
        - kill: alice, bob
        - wait: 5s
        - carol: multi { check /dj/carol-0000000002; set /music jazz }
      Kill both at once:
        - carol: sync /dj
        - carol: ls /dj
        - carol: stat -w /dj/bob-0000000001
        - kill: bob
        - kill: alice
        - wait: 5s
        - carol: ls /dj
        - carol: multi { check /dj/carol-0000000002; set /music jazz }
    after: >
      With the four rules, that's also a lock.
      Take a number, and list. If you're lowest, go ahead, and fence your writes. Otherwise, watch the znode just ahead, and list again. To
      test a new recipe, lose a request, a reply, or a client at every line.
try:
  Let Carol resign: { carol: delete /dj/carol-0000000002 }
  Cut off the DJ: { partition: [[carol]] }
next: [lessons/three-more-recipes, apps/master-failover, pitfalls/trusting-a-resumed-session]
