# yaml-language-server: $schema=../scenario.schema.json
name: The table by the window
about: >
  A lock is a queue of tickets, in which each watches the one before. It cannot stop somebody who has slept through his turn; a look at the ticket
  can.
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
  # Somebody was here before, so the tickets begin with 1.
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
  - link: { from: s3, to: carol, latency: 10ms } # so that one can see whether she is woken
  - alice: create /table free
    expect: /table
begin: /table = free on all && alice is idle
expect:
  - /table = free on all
beats:
  - say: >
      One table by the window, and three who want it. Each draws a ticket, and the lowest number has the table. That is alice. Then comes bob, then carol.
    show: [alice, bob, carol]
  - say: >
      Too much sun for alice. She tears up her ticket.
    show: alice
    do: { alice: unlock /window }
    ask: Who is woken?
    answers:
      Only bob:
        when: otherwise
        why: Each watches only the ticket before its own. So one flag flies, not a hundred.
        click: bob
      bob and carol, and the faster one wins:
        when: EVENT from s3 to carol in flight
        why: carol watches only the ticket before hers. That is bob's, and it is whole.
    until: bob is idle
  - say: >
      bob has the table for two. He takes out his phone to write that down, and the phone freezes.
    show: bob
    do: { pause: bob }
    ask: What becomes of carol?
    answers:
      She gets the table after a while:
        when: carol is idle
        why: bob's ring ran out, and his ticket went with it. The next number is hers.
      She waits until he moves again:
        when: otherwise
        why: Look at the string of bob's ticket. When his ring is empty, it tears.
    until: 6s
  - say: >
      carol writes "mother of carol" on the table. Then bob's phone thaws, and goes on where it had stopped: just before it wrote.
    show: [carol, bob]
    button: Let it thaw
    do: [{ carol: set /table "mother of carol" }, { resume: bob }]
    until: /table = mother of carol on all && bob is closed
  - say: >
      bob gets a new ring, and still believes that it is his turn. carol has the key. He writes.
    show: bob
    do: [{ open: bob }, { bob: set /table "alice and bob" }]
    ask: Does the lock stop him?
    answers:
      Yes, carol has the key:
        when: /table = mother of carol on leader
        why: The key is at the ticket. Look at the table, it has no lock at all.
      No:
        when: /table = alice and bob on leader
        why: The tickets are an agreement. The table takes whatever is written on it.
    until: 2s
  - say: >
      Awkward. carol's mother sits there already. There is a better way to write: "only if my ticket is still there". Check and note are one step.
    show: bob
    do: [{ carol: set /table "mother of carol" }, { bob: guarded-set /window /table "alice and bob" }]
    ask: Does bob get through this time?
    answers:
      Yes:
        when: /table = alice and bob on leader
        why: Look for ticket 2. It went with his old ring, so the whole paper is refused.
      No:
        when: /table = mother of carol on leader
        why: His ticket is gone, so nothing is written.
    until: 1s
  - say: >
      A queue of tickets is called a lock. It says whose turn it is. Only a check at the table keeps out those who have slept through theirs.
    show: stage
  - say: >
      alice and bob take the small table at the back. Rings, flags, tickets: all of it hangs on notes that three machines never forget. Never?
    show: stage
try:
  Let carol's phone freeze, and alice wait: [{ pause: carol }, { alice: lock /window }]
next: [lessons/12-the-day-they-forgot, services/lock]
