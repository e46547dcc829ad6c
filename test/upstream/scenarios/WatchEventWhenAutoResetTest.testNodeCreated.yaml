name: A restored watch reports a new znode that its client missed
about: >-
  Restates WatchEventWhenAutoResetTest.testNodeCreated.
preset: master
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - alice: stat -w /a
    expect: NONODE
  - stop: s1
  - until: s1 is down
  - bob: create /a
    expect: ok
  - start: s1
  - until: alice received NodeCreated /a
    within: 30s
