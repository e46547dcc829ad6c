# yaml-language-server: $schema=../scenario.schema.json
name: Not reading again after a reconnect
about: >
  Bob caches the soup, and relies on a persistent watch to tell him about changes. Carol changes it while he's disconnected, and no event
  ever comes.
clients: [{ name: carol, servers: s3 }, { name: bob, servers: s1 }]
script:
  - until: all serving
  - until: bob is connected
  - carol: create /soup tomato
  - wait: 1s
  - say: A persistent watch stays set, so Bob expects an event for every change.
  - bob: addWatch /soup
  - { bob: get /soup, expect: tomato }
  - disconnect: bob
  - wait: 10ms # s1 sees the connection close, so it has nobody to notify
  - cut-off: bob
  - carol: set /soup peanut
  - let-back: bob
  - until: bob is connected
  - wait: 5s
  - check: [bob received no events, no sessions expired]
  - say: Bob is back with the same session, and still has tomato in his cache. A persistent watch doesn't report what changed while he was away.
  - bob: addWatch /soup
  - { bob: get /soup, expect: peanut }
  - carol: set /soup onion
  - until: bob received NodeDataChanged /soup
  - { bob: get /soup, expect: onion }
  - say: After every reconnect, add the watch and read everything that it covers.
begin: /soup exists on all && carol is idle
beats:
  - say: >
      Bob expects an event for every change.
      He puts a persistent watch on /soup, which stays set after it fires. He plans to keep a copy of the soup, and to
      read again only after an event.
    figure: clients
    draw: []
    show: [bob, carol]
    panes: [znodes]
    until: bob got ok from addWatch
  - say: >
      Bob will be away for a second.
      He'll read "tomato", and then lose his connection. Carol will change the soup to peanut, and he'll come back with
      the same session and watch.
    show: [bob, carol]
    panes: [znodes]
    ask: Will Bob be notified?
    answers:
      Yes, once he's back:
        when: bob got event
        why: A standard watch would fire then, but a persistent one doesn't report what he missed.
      No, never:
        when: bob never got event
        why: A persistent watch doesn't report what changed while he was away.
    until: 5s
    after: >
      His copy is stale, and he can't tell.
      The soup is peanut, but Bob still has tomato.
  - say: >
      The cure is to watch and read again.
      After every reconnect, add the watch, in case your earlier request was lost, and read everything that it covers.
      Bob's read finds the peanut soup, and the watch reports Carol's next change, to onion.
    show: [bob, carol]
    panes: [znodes]
    until: bob got onion from get
