# yaml-language-server: $schema=../scenario.schema.json
name: Ephemeral and sequential znodes
about: >
  An ephemeral znode lasts exactly as long as the session that created it. A sequential znode gets the next number, and numbers aren't
  reused.
timing: simple
clients: [{ name: alice, timeout: 6s }, { name: bob, timeout: 6s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - bob: create /online
    expect: /online
  - bob: create /tickets
    expect: /tickets
  - bob: create -s -e /tickets/no-
    expect: /tickets/no-0000000000
expect:
  - /online exists on all
beats:
  - say: >
      A chat app shows who's online. But if your battery dies, you can't sign out. Who takes your name off the list?
    show: stage
    until: /tickets/no-0000000000 exists on all
  - say: >
      ZooKeeper stores data in a tree of znodes. They're like files in directories. Alice adds her name under /online as an ephemeral znode,
      one that belongs to her session.
    show: alice
    do: { alice: create -e /online/alice }
    until: 1s
  - say: Her phone dies in the middle of a sentence.
    show: alice
    do: { kill: alice }
    ask: Will she still be listed a second later?
    answers:
      No, her znode is deleted at once:
        when: /online/alice missing on all
        why: The znode lasts until her session ends, and the session hasn't timed out yet.
      Yes: otherwise
    until: 1s
  - say: >
      Alice finds a charger. Restart her client so that she can reconnect.
    show: alice
    do: { start: alice }
    until: alice is connected
  - say: Her name is still on the list. Her app assumes all is well and does nothing.
    show: alice
    ask: Will she be listed ten seconds later?
    answers:
      Yes, she's online:
        when: otherwise
        why: The znode belongs to her old session, which is about to expire.
      No: /online/alice missing on all
    hint: Who owns the znode?
    until: 10s
  - say: >
      The znode belonged to her old session. One transaction expired that session and deleted the znode. A careful client replaces the old
      znode with its own.
    show: alice
  - say: >
      ZooKeeper can also hand out numbered tickets. When you create a sequential znode, it appends the next number to the name. Bob has
      ticket 0, and Alice takes one too.
    show: alice
    do: { alice: create -s -e /tickets/no- }
    until: /tickets/no-0000000001 exists on all
  - say: Alice gets tired of waiting and deletes hers.
    show: alice
    do: { alice: delete /tickets/no-0000000001 }
    until: /tickets/no-0000000001 missing on all
  - say: Then she changes her mind and takes another.
    show: alice
    do: { alice: create -s -e /tickets/no- }
    ask: Which number will she get?
    answers:
      1, since it's free again:
        when: /tickets/no-0000000001 exists on leader
        why: If numbers were reused, a client could mistake the new ticket 1 for the old one.
      2: /tickets/no-0000000002 exists on leader
    until: 1s
  - say: >
      Numbers are never reused. A lower number always means an earlier ticket. These tickets are also ephemeral, so no one waits forever
      behind a client that's gone.
    show: stage
  - say: >
      An ephemeral znode lasts as long as its session. Will Alice's ticket survive if her server crashes?
    show: stage
try:
  Kill the leader: { kill: leader }
  Have Alice take another ticket: { alice: create -s -e /tickets/no- }
next: lessons/09-a-flag-that-flies-once
