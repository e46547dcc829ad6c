# yaml-language-server: $schema=../scenario.schema.json
name: Changing several znodes safely
about: >
  Carol changes several znodes while Bob reads them. A lock doesn't keep him from seeing half of the change, but a ready znode does, thanks
  to two guarantees: a client's successful writes stay in order, and a znode that's created again gets a new czxid.
ensemble: { servers: 3, tickTime: 500ms }
clients: [{ name: bob, servers: s1 }, { name: carol, servers: s3, timeout: 2s }]
script:
  - until: all serving
    within: 10s
  - until: bob is connected
  - until: carol is connected
  - carol: multi { create /lock; create /menu }
begin: /menu exists on all && carol is idle
expect:
  - /menu exists on all
beats:
  - say: >
      Bob is waiting for the menu.
      Carol will create /menu/ready once she has written it. Bob asks for that znode with "stat -w", which sets a watch, and gets NONODE.
      Then Carol will publish: tomato soup, no allergens.
    show: [bob, carol]
    draw: []
    panes: [znodes]
    figure: clients
    do:
      - bob: stat -w /menu/ready
      - until: bob got NONODE
      - carol: create /menu/soup tomato
      - carol: create /menu/allergens none
      - carol: create /menu/ready
    ask: Will Bob be notified?
    answers:
      No, there was nothing to watch:
        when: bob never got event
        why: That's true of get and ls. But stat, which programs call exists, can watch a znode that isn't there yet.
      Yes, when the znode is created:
        when: bob got NodeCreated
        why: Unlike get and ls, stat can watch a znode that isn't there yet. Programs call it exists.
    until: 20ms
    after: >
      That's a rendezvous.
      Two programs agree on a path, and it doesn't matter which starts first, because stat either finds the znode or watches for it. Workers
      find their master's address that way.
  - say: >
      Changing the menu takes two writes.
      Carol wants peanut soup, with nuts as an allergen. She'll take a lock and change the soup, but then her app will crash. Bob will wait
      for the same lock before he reads.
    show: [bob, carol]
    panes: [znodes]
    withhold: [replies]
    do:
      - carol: lock /lock
      - until: carol got ok from lock
      - carol: set /menu/soup peanut
      - until: carol got ok from set
      - kill: carol
      - bob: lock /lock
      - until: bob got ok from lock
      - bob: get /menu/soup
      - bob: get /menu/allergens
    ask: What will Bob read?
    answers:
      Tomato soup, no allergens:
        when: bob got tomato from get
        why: A lock doesn't undo anything. Carol's first write stays, so Bob reads about peanut soup with no allergens.
      Peanut soup, no allergens:
        when: bob got peanut from get && bob got none from get
        why: Carol's session expires, which releases her lock, but her half-finished change stays. That menu is dangerous.
      Nothing, he'll wait forever:
        when: otherwise
        why: Her lock is released when her session expires. Bob then reads her half-finished change, peanut soup with no allergens.
    until: bob got ok from get /menu/allergens
  - say: >
      Let's use /menu/ready instead of a lock.
      We're back at tomato soup. Carol, the only writer, will delete /menu/ready first, and plans to create it again last. She'll crash at
      the same point. Bob only reads the menu if /menu/ready exists.
    show: [bob, carol]
    rewind: 2
    panes: [znodes]
    withhold: [replies]
    do:
      - carol: delete /menu/ready
      - carol: set /menu/soup peanut
      - until: carol got ok from set
      - kill: carol
      - until: /menu/soup = peanut on all
      - bob: stat -w /menu/ready
      - wait: 10ms
    ask: Can Bob tell that something's wrong?
    answers:
      No, he'll use the menu:
        when: bob got ok from stat
        why: The menu is half written, but /menu/ready is gone, so Bob knows not to use it. He sets a watch and waits.
      Yes, he'll wait:
        when: bob got NONODE
        why: Once Carol's delete has succeeded, /menu/ready is missing until someone finishes the job. Bob sets a watch and waits.
    until: bob is idle
  - say: >
      Carol is back, and in a hurry.
      She'll send the soup, the allergens, and the create for /menu/ready all at once, without waiting for replies. That's called
      pipelining. Bob will read as soon as his watch fires.
    show: [bob, carol]
    panes: [znodes]
    setup: [{ start: carol }, { until: carol is connected }]
    do:
      - carol: set /menu/soup peanut
      - carol: set /menu/allergens nuts
      - carol: create /menu/ready
      - until: bob got NodeCreated
      - bob: get /menu/allergens
    ask: Is /menu/ready sure to appear last?
    answers:
      No, requests can overtake each other:
        when: bob got none from get
        why: Not on one connection. ZooKeeper runs a client's requests in the order it sent them, so Bob reads "nuts".
      Yes, they run in the order she sent them:
        when: bob got nuts from get
        why: ZooKeeper runs a client's requests in the order it sent them. Both of Carol's sets succeeded, so anyone who sees /menu/ready also sees them.
    until: bob got ok from get && carol is idle
    after: >
      That's FIFO client order.
      The ZooKeeper paper uses it to pipeline a whole update. But a write that fails doesn't stop the next one. So change the menu only
      after the delete has succeeded, and create /menu/ready only after every change has.
    pitfall: pitfalls/ready-before-the-replies
  - say: >
      Bob is a slow reader.
      He'll check that /menu/ready exists, without a watch, and read the soup. While he dawdles, Carol will switch back to tomato, following
      every rule. Then Bob will read the allergens.
    show: [bob, carol]
    panes: [znodes]
    withhold: [replies]
    do:
      - bob: stat /menu/ready
      - bob: get /menu/soup
      - until: bob got ok from get /menu/soup
      - carol: delete /menu/ready
      - carol: set /menu/soup tomato
      - carol: set /menu/allergens none
      - carol: create /menu/ready
      - until: carol got ok from create && /menu/ready exists on all && /menu/allergens = none on all
      - bob: get /menu/allergens
    ask: Which menu will Bob end up with?
    answers:
      Peanut soup, with nuts:
        when: bob got nuts from get
        why: Two reads don't see one moment. His second read comes after Carol's change, so he has peanut soup with no allergens.
      Tomato soup, no allergens:
        when: bob got tomato from get
        why: He read the soup before Carol's change, and nothing told him to read it again. He has peanut soup with no allergens.
      Peanut soup, no allergens:
        when: bob got peanut from get && bob got none from get
        why: Carol's whole change fit between his two reads. Checking that /menu/ready still exists wouldn't help, because it's back.
    until: bob got ok from get /menu/allergens
  - say: >
      This time, Bob watches /menu/ready.
      Everything else is the same. Carol will change the menu between his two reads, and he'll ask for the allergens the moment that s1 has
      the new value.
    show: [bob, s1]
    withhold: [replies]
    rewind: 5
    figure: servers
    do:
      - bob: stat -w /menu/ready
      - bob: get /menu/soup
      - until: bob got ok from get /menu/soup
      - link: { from: s1, to: bob, latency: 20ms } # slow enough to see both messages in flight
      - carol: delete /menu/ready
      - carol: set /menu/soup tomato
      - carol: set /menu/allergens none
      - carol: create /menu/ready
      - until: /menu/allergens = none on s1
      - bob: get /menu/allergens
    ask: Which will reach Bob first?
    answers:
      The watch event:
        when: bob never got none from get
        why: His watch's event comes before any reply that shows a later change. So the event reaches Bob's client before the new allergens do.
      The new allergens:
        when: bob got none from get
        why: Events and replies share one connection, in order, and the delete came first.
    until: bob got NodeDeleted
    after: >
      Compare the ready znode's czxid.
      A real client runs watchers on another thread, so a blocking read can return first. After reading, stat /menu/ready again, and start
      over unless its czxid, the transaction that created it, is the same.
  - say: >
      A watch also tells you when to drop a copy.
      Bob has read the soup with a watch, and uses that copy until he gets an event. Now his app will freeze, and Carol will change the soup
      to onion.
    show: [bob, carol]
    panes: [znodes]
    setup: [{ until: bob is idle && carol is idle }, { link: { from: s1, to: bob } }, { bob: get -w /menu/soup }, { until: bob got ok from get -w }]
    figure: clients
    do: [{ pause: bob }, { carol: set /menu/soup onion }]
    ask: When will her write finish?
    answers:
      Once Bob has dropped his copy:
        when: carol never got ok from set
        why: It doesn't wait, so Bob's copy is stale until he resumes and gets the event. ZooKeeper accepts that, so that one slow client can't hold up a write.
      Right away, without him:
        when: carol got ok from set
        why: The event is sent after the write, and nobody waits for it. Bob's copy is stale until he resumes.
    until: 100ms
    after: >
      Chubby makes the opposite choice.
      Google's lock service blocks a write until every cached copy is invalidated, or its lease runs out. Its caches are never stale, but a
      frozen client delays the writer.
  - say: >
      There's a second kind of watch.
      Since ZooKeeper 3.6, addWatch sets a persistent watch, which can cover a whole subtree. Bob will put one on /menu, and Carol will
      publish the peanut soup again with her four writes.
    show: [bob, carol]
    panes: [znodes]
    withhold: [replies]
    setup: [{ resume: bob }, { until: bob got event }]
    do:
      - bob: addWatch /menu
      - until: bob got ok from addWatch
      - carol: delete /menu/ready
      - carol: set /menu/soup peanut
      - carol: set /menu/allergens nuts
      - carol: create /menu/ready
    ask: How many events will Bob get?
    answers:
      One:
        when: otherwise
        why: That's how a standard watch works. A persistent one stays set after it fires, so Bob gets four events. He still has to read the values.
      Four:
        when: bob got NodeDeleted && bob got event from /menu/soup && bob got event from /menu/allergens && bob got NodeCreated
        why: A persistent watch stays set after it fires. The events still carry no values, so he has to read those.
    until: 20ms
    after: >
      A persistent watch doesn't catch up.
      Unlike a standard watch, it won't report what changed while Bob was disconnected. So after every reconnect, he has to add the
      watch and read everything again.
    pitfall: pitfalls/no-read-after-reconnect
  - say: >
      Publish a menu yourself.
      You're Carol. Change /menu/soup to "leek" and /menu/allergens to "milk", without a multi. You could crash after any command, so a
      mixed menu must never look ready.
    show: carol
    panes: [znodes, console]
    allow: [carol create, carol delete, carol set, carol deleteall]
    goal:
      The soup is "leek": /menu/soup = leek on leader
      The allergens are "milk": /menu/allergens = milk on leader
      The menu is ready: /menu/ready exists on leader && carol is idle
    hint: What has to happen before the first set, and what after the last?
    survive:
      Carol can crash after any command:
        after: [carol set, carol create, carol delete, carol deleteall]
        do: { kill: carol }
        lost:
          - /menu/ready exists on leader && not /menu/soup = peanut on leader && not /menu/soup = leek on leader
          - /menu/ready exists on leader && not /menu/soup = peanut on leader && not /menu/allergens = milk on leader
          - /menu/ready exists on leader && not /menu/allergens = nuts on leader && not /menu/soup = leek on leader
          - /menu/ready exists on leader && not /menu/allergens = nuts on leader && not /menu/allergens = milk on leader
        why: We crashed Carol after this command. /menu/ready existed, so Bob would trust a menu that's neither the old one nor the new one.
      The menu outlasts her session:
        do: [{ kill: carol }, { until: session of carol unknown on all }]
        lost: [/menu/ready missing on leader, /menu/soup missing on leader, /menu/allergens missing on leader]
        why: Part of the menu was ephemeral, so it went away with Carol's session.
    do: [{ carol: delete /menu/ready }, { carol: set /menu/soup leek }, { carol: set /menu/allergens milk }, { carol: create /menu/ready }]
    solution: Delete /menu/ready, set both values, and create /menu/ready again.
    wrong:
      Just set both:
        - carol: set /menu/soup leek
        - carol: set /menu/allergens milk
      Go through a third value:
        - carol: set /menu/soup Leek
        - carol: set /menu/allergens milk
        - carol: set /menu/soup leek
        - carol: delete /menu/ready
        - carol: create /menu/ready
      Be ready too early:
        - carol: delete /menu/ready
        - carol: set /menu/soup leek
        - carol: create /menu/ready
        - carol: set /menu/allergens milk
    right:
      Fix a typo on the way:
        - carol: delete /menu/ready
        - carol: set /menu/allergens milk
        - carol: set /menu/soup Leek
        - carol: set /menu/soup leek
        - carol: create /menu/ready
    after: >
      That works for one session that checks replies.
      For a small change, one multi is simpler, but it's limited to about 1 MB. It can still land between Bob's two reads, so have it
      replace /menu/ready too, and let him compare the czxid.
try:
  Change both in one multi: { carol: 'multi { set /menu/soup tomato; set /menu/allergens none }' }
  Crash Carol in the middle of a change: [{ carol: delete /menu/ready }, { kill: carol }]
next: [lessons/11-the-table-by-the-window, apps/configuration]
