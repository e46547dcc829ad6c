# yaml-language-server: $schema=../scenario.schema.json
name: Trusting an empty list after CONNECTIONLOSS
about: >
  Alice's order is committed, but the reply is lost. She syncs and lists to find out, on a deposed leader that hasn't stepped down yet, and
  then orders twice. The script restarts s1 and s2 so that they give up on s3 before it notices.
clients: [{ name: alice, servers: [s1, s3] }]
script:
  - until: all serving
  - alice: create /orders
  - wait: 1s
  - say: After CONNECTIONLOSS, Alice syncs and lists. If her order isn't there, she assumes that it never happened.
  - cut: [s1 <> s3, s2 <> s3]
  - restart: s1, s2
  - until: s1, s2 serving
  - move: { client: alice, to: s1 }
  - until: alice is connected to s1
  - lose-reply: { client: alice, op: create }
  - { alice: create -s /orders/soup-, expect: CONNECTIONLOSS }
  - until: alice is connected to s3
  - { alice: sync /orders, expect: ok }
  - { alice: ls /orders, expect: '' }
  - say: s3 still thinks that it leads, and a sync needs no quorum. Alice believes the empty list, and orders again on her next connection.
  - heal: all
  - until: alice is connecting
  - until: alice is connected
  - { alice: create -s /orders/soup-, expect: /orders/soup-0000000001 }
  - say: That's two soups. For her next order, she'll create a receipt in the same multi, and simply retry.
  - lose-reply: { client: alice, op: create }
  - { alice: 'multi { create /receipt-7f3a; create -s /orders/tea- }', expect: CONNECTIONLOSS }
  - { alice: 'multi { create /receipt-7f3a; create -s /orders/tea- }', expect: NODEEXISTS }
  - say: >-
      Finding a write proves that it happened, but not finding it proves nothing. Give each order a persistent receipt with a unique name. As long
      as that znode exists, no other attempt can succeed.
expect: [/orders has 3 children]
begin: /orders exists on all && alice is idle
beats:
  - say: >
      Alice trusts what a list doesn't show.
      She orders by creating a sequential znode under /orders. After CONNECTIONLOSS, she syncs and lists. If her order
      isn't there, she assumes that it never happened, and orders again.
    draw: []
    show: alice
  - say: >
      Her order committed, but the reply is lost.
      She ordered through s1, so s1 and s2 have it. s3 is cut off from them, and still thinks that it leads. Alice will
      reconnect to s3, sync, and list /orders.
    show: [alice, s3]
    setup: { until: alice got CONNECTIONLOSS && /orders/soup-0000000000 exists on s1 }
    ask: Will she find her order?
    answers:
      Yes, the sync catches s3 up:
        when: alice got soup-0000000000 from ls
        why: A sync catches a server up with its leader, and s3 thinks that it's the leader.
      No, the list is empty:
        when: otherwise
        why: s3 answers her sync without asking a quorum, and it never got her order.
    until: alice got ok from ls
  - say: >
      That's two soups.
      Alice believes the empty list, and orders again on her next connection. Finding a write proves that it happened,
      but not finding it proves nothing.
    figure: clients
    show: alice
    panes: [znodes]
    until: alice got ok from create && /orders/soup-0000000001 exists on all
  - say: >
      The cure is a receipt.
      Create a persistent znode with a unique name in the same multi as the order, and simply retry. Alice orders tea,
      and loses the reply again. Her retry runs into the receipt, so there's only one tea.
    show: alice
    panes: [znodes]
    until: alice got NODEEXISTS
