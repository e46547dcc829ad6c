# yaml-language-server: $schema=../scenario.schema.json
name: Expecting a watch after NONODE
about: Bob follows Alice's note by reading it with a watch after every event. She deletes it and creates it again, and he never hears about that.
clients: [{ name: alice, servers: s2 }, { name: bob, servers: s1 }]
script:
  - until: all serving
  - until: bob is connected
  - alice: create /note 8pm
  - wait: 1s
  - say: Bob reads with a watch after every event, so he expects to end up with the latest note.
  - { bob: get -w /note, expect: 8pm }
  - alice: delete /note
  - until: bob received NodeDeleted /note
  - { bob: get -w /note, expect: NONODE }
  - alice: create /note 9pm
  - wait: 5s
  - check: bob received exactly 1 events for /note
  - say: The note is back, but no event will come, because a get that fails sets no watch. Bob starts over, and will answer NONODE with stat -w.
  - { bob: get -w /note, expect: 9pm }
  - alice: delete /note
  - until: bob received NodeDeleted /note 2 times
  - { bob: get -w /note, expect: NONODE }
  - { bob: stat -w /note, expect: NONODE }
  - alice: create /note 10pm
  - until: bob received NodeCreated /note
  - { bob: get -w /note, expect: 10pm }
  - say: >-
      After NONODE, call stat -w (exists), which can watch a missing znode. Go back to get -w if it finds one, or when its watch fires. Repeat
      either call after CONNECTIONLOSS, and start over in a new session.
begin: /note exists on all && alice is idle
beats:
  - say: >
      Bob thinks "get -w" always sets a watch.
      He follows Alice's note by reading it with a watch after every event, so he expects to end up with the latest one.
    figure: clients
    draw: []
    show: [alice, bob]
    panes: [znodes]
    until: bob got 8pm from get
  - say: >
      Alice will replace her note.
      She'll delete it, and Bob will answer that event with "get -w", as always. Then she'll create it again, with 9pm.
    show: [alice, bob]
    panes: [znodes]
    ask: Will Bob hear about the new note?
    answers:
      Yes, he asked for a watch:
        when: bob got NodeCreated
        why: His get failed with NONODE, and a get that fails sets no watch.
      No, he has no watch:
        when: bob never got NodeCreated
        why: A get that fails with NONODE sets no watch.
    until: 4s
    after: >
      Bob waits forever.
      The note says 9pm, but he thinks that there's none, and nothing is watching it.
  - say: >
      The cure is "stat -w" after NONODE.
      Unlike get, stat can watch a missing znode. Go back to "get -w" if it finds one, or when its watch fires. Alice
      replaces her note again, and this time Bob gets the 10pm.
    show: [alice, bob]
    panes: [znodes]
    setup: { until: bob got NodeDeleted }
    until: bob got 10pm from get
