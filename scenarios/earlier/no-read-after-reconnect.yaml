# yaml-language-server: $schema=../scenario.schema.json
name: Not reading again after a reconnect
about: >
  Bob caches the soup, and relies on a persistent watch to tell him about changes. Carol changes it while he's disconnected, and no event
  ever comes.
timing: simple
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
  - cut-off: bob
  - carol: set /soup peanut
  - let-back: bob
  - until: bob is connected
  - wait: 5s
  - check: [bob received no events, no sessions expired]
  - say: Bob is back with the same session, and still has tomato in his cache. A persistent watch doesn't report what changed while he was away.
  - { bob: get /soup, expect: peanut }
  - carol: set /soup onion
  - until: bob received NodeDataChanged /soup
  - { bob: get /soup, expect: onion }
  - say: >-
      The watch still works, but only a read closes the gap. With addWatch, read everything that it covers after every reconnect, too. In a
      new session, add the watch again first.
begin: /soup exists on all && carol is idle
