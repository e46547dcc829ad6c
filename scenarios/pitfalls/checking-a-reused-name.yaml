# yaml-language-server: $schema=../scenario.schema.json
name: Checking a lock znode whose name is reused
about: >
  Bob guards each write with a check of his lock znode. The lock's parent is a container, so it's deleted while he's paused, and Carol's znode
  gets the name that his had.
clients: [{ name: bob, servers: s1 }, { name: carol, servers: s2 }]
script:
  - until: all serving
  - until: carol is connected
  - bob: create /table free
  - wait: 1s
  - say: Bob checks his lock znode in the same multi as his write, so he expects the write to fail once he has lost the lock.
  - bob: multi { create -c /lock; create -e -s /lock/x- }
  - pause: bob
  - { until: /lock missing on all, within: 2min }
  - carol: multi { create -c /lock; create -e -s /lock/x- }
  - { carol: 'multi { check /lock/x-0000000000; set /table Carol }', expect: ok }
  - resume: bob
  - until: bob is closed
  - open: bob
  - { bob: 'multi { check /lock/x-0000000000; set /table Bob }', expect: ok }
  - say: Bob retried in a new session and overwrote Carol, because check tests a name, not an owner. They try again, with a unique ID in each name.
  - carol: deleteall /lock
  - bob: multi { create -c /lock; create -e -s /lock/7f3a- }
  - expire: bob
  - { until: /lock missing on all, within: 2min }
  - carol: multi { create -c /lock; create -e -s /lock/91c2-; set /table Carol }
  - open: bob
  - { bob: 'multi { check /lock/7f3a-0000000000; set /table Bob }', expect: NONODE }
  - say: The number is the same again, but the name isn't. Put a new unique ID in your znode's name each time you ask for the lock.
expect: [/table = Carol on all]
begin: /table exists on all && bob is idle
beats:
  - say: >
      Bob trusts a check of his lock znode.
      He holds the lock as number 0. He'll send each write in a multi that checks that znode, so he expects the write to
      fail once he has lost the lock.
    figure: clients
    draw: []
    show: [bob, carol]
    panes: [znodes]
    until: bob got ok from multi
  - say: >
      Carol's znode gets the same name.
      Bob froze, and his session expired. ZooKeeper deleted /lock too, because it's a container and was empty. Carol
      created it again, got number 0, and booked the table.
    show: [bob, carol]
    panes: [znodes]
    setup: { until: /table = Carol on all && carol is idle }
    ask: Bob wakes up and retries in a new session. Will the check stop him?
    answers:
      Yes, his znode is gone:
        when: bob got NONODE
        why: His znode is gone, but Carol's has the same name, so the check passes.
      No, his write goes through:
        when: bob got ok from multi
        why: The check finds Carol's znode, which has the same name.
    until: bob got ok from multi
    after: >
      Bob overwrote Carol without the lock.
      A check tests a name, not an owner.
  - say: >
      The cure is a name that's never reused.
      Put a new unique ID in your znode's name each time you ask for the lock. They try again, Bob with 7f3a and Carol
      with 91c2. Both get number 0, but this time his late write fails.
    show: [bob, carol]
    panes: [znodes]
    setup: { until: bob got ok from multi }
    until: bob got NONODE
