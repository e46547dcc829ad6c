# yaml-language-server: $schema=../scenario.schema.json
name: Creating the ready znode before the replies
about: >
  Carol is the only one who changes the menu. She has deleted /menu/ready, and will pipeline her writes and create it again. Bob reads the menu
  only while that znode exists.
ask: If Carol's connection drops, can Bob get a mixed menu?
answer: Yes. Writes stay in order, but one that fails doesn't stop the next.
clients: [{ name: carol, servers: s2 }, { name: bob, servers: s1 }]
script:
  - until: all serving
  - until: bob is connected
  - carol: create /menu
  - carol: create /menu/soup tomato
  - carol: create /menu/allergens none
  - wait: 1s
  - say: Carol's requests run in order, so she expects /menu/ready to prove that her writes happened. She sends all three without checking replies.
  - lose-request: { client: carol, op: set, path: /menu/allergens }
  - { carol: set /menu/soup peanut, async: true, expect: ok }
  - wait: 50ms
  - { carol: set /menu/allergens nuts, async: true, expect: CONNECTIONLOSS }
  - until: carol is connecting
  - say: Her connection dropped just before her third request, the create. Will Bob find the menu ready?
  - { carol: create /menu/ready, expect: ok }
  - until: /menu/ready exists on all
  - { bob: stat -w /menu/ready, expect: ok }
  - { bob: get /menu/soup, expect: peanut }
  - { bob: get /menu/allergens, expect: none }
  - say: The create went out on her next connection, so Bob trusts peanut soup with no allergens. Carol starts over, and checks each reply this time.
  - { carol: delete /menu/ready, expect: ok }
  - lose-request: { client: carol, op: set, path: /menu/allergens }
  - { carol: set /menu/allergens nuts, expect: CONNECTIONLOSS }
  - { carol: set /menu/allergens nuts, expect: ok }
  - { carol: create /menu/ready, expect: ok }
  - say: Create the ready znode only after every change has succeeded.
expect: [/menu/allergens = nuts on all]
begin: /menu/allergens exists on all && carol is idle
next: [lessons/half-a-menu]
beats:
  - say: >
      Carol trusts the order of her requests.
      Bob only reads the menu while /menu/ready exists. Carol will send two changes and then create that znode, without
      checking replies. Requests run in order, so she expects it to prove that both changes happened.
    figure: clients
    draw: []
    show: [bob, carol]
    panes: [znodes]
  - say: >
      Her connection is about to drop.
      She'll set the soup to peanut, the allergens to nuts, and create /menu/ready. The second request will be lost, and
      her client will reconnect.
    show: [bob, carol]
    panes: [znodes]
    withhold: [replies]
    ask: What will Bob find?
    answers:
      No ready znode, so he waits:
        when: bob got NONODE
        why: A write that fails doesn't stop the next, so her create goes out on the new connection.
      A ready menu that's half changed:
        when: bob got peanut from get && bob got none from get
        why: Writes stay in order, but one that fails doesn't stop the next.
    until: bob got none from get
    after: >
      Bob trusts a dangerous menu.
      It's marked as ready, with peanut soup and no allergens.
  - say: >
      The cure is to wait for the replies.
      Create the ready znode only after every change has succeeded. Carol deletes it, and loses her write again. This
      time she sees CONNECTIONLOSS, and repeats the write before she marks the menu as ready.
    show: [bob, carol]
    panes: [znodes]
    withhold: [replies]
    until: carol got ok from create && /menu/ready exists on all
