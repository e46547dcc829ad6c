# yaml-language-server: $schema=../scenario.schema.json
name: Using the sequence number as a fencing token
about: >
  A database accepts only the highest token that it has seen. The lock's parent is a container, as in Curator's locks, so it's deleted when nobody
  wants the lock, and its sequence numbers start over.
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }]
script:
  - until: all serving
  - until: bob is connected
  - alice: create -c /lock
  - wait: 1s
  - say: Each holder sends its sequence number to the database, and expects it to be higher than every earlier holder's.
  - { alice: create -e -s /lock/n-, expect: /lock/n-0000000000 }
  - { bob: create -e -s /lock/n-, expect: /lock/n-0000000001 }
  - alice: delete /lock/n-0000000000
  - { bob: stat /lock/n-0000000001, expect: czxid = 1.5 }
  - say: Bob holds the lock, so the database has now seen token 1. His znode's czxid is 1.5.
  - bob: delete /lock/n-0000000001
  - { until: /lock missing on all, within: 2min }
  - alice: create -c /lock
  - { alice: create -e -s /lock/n-, expect: /lock/n-0000000000 }
  - say: Alice is the rightful holder, but the database would reject her token, 0. The counter belonged to the parent that was deleted.
  - { alice: stat /lock/n-0000000000, expect: czxid = 1.10 }
  - say: >-
      Her czxid is 1.10, five transactions after Bob's, and zxids keep rising as long as the ensemble keeps its data. Use the czxid as your token, and
      take it from a Stat whose ephemeralOwner is your session.
begin: /lock exists on all && alice is idle
beats:
  - say: >
      Sequence numbers seem to rise forever.
      Each lock holder sends its number to a database as a fencing token, and the database refuses any below the highest
      so far. Alice had 0. Now Bob holds the lock, so the database has seen 1.
    figure: clients
    draw: [czxid]
    show: [alice, bob]
    panes: [znodes]
    until: bob got ok from stat
  - say: >
      Bob will release the lock.
      /lock is a container, as in Curator's locks, so ZooKeeper deletes it once it's empty. A minute later, Alice will
      create it again, and take the lock.
    show: [alice, bob]
    panes: [znodes]
    ask: Which number will she get?
    answers:
      2, the next one:
        when: alice got /lock/n-0000000002
        why: The counter belonged to the parent that was deleted, so it starts over at 0.
      0, once again:
        when: alice got /lock/n-0000000000
        why: The counter was deleted along with /lock.
    until: alice got ok from create -s
    after: >
      The rightful holder is locked out.
      The database has seen Bob's 1, so it would refuse Alice's 0.
  - say: >
      The cure is to use the czxid as the token.
      That's the transaction that created your znode, and zxids keep rising. Bob's czxid was 1.5, the fifth transaction
      of epoch 1. Alice's is 1.10, the tenth, so the database would accept it.
    show: alice
    panes: [znodes]
    until: alice got ok from stat
