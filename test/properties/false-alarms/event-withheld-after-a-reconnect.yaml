name: A server withholds a missed event from a client that has lost its permission
about: The server doesn't register that watch either, so it stays silent when the znode is readable again (WATCH-23).
check: [I-REF, I-WLOST]
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - bob: create /a
  - alice: sync /a
  - alice: get -w /a
  - kill: s1
  - until: s2 serving
  - wait: 3s
  - bob: set /a one
  - bob: setAcl /a world:anyone:wa
  - start: s1
  - wait: 5s
  - alice: ls /
  - bob: setAcl /a world:anyone:cdrwa
  - bob: set /a two
  - alice: sync /a
  - alice: get /a
  - wait: 30s
  - alice: get /a
expect:
  - trace: { note: watch-withheld }
    times: 1
