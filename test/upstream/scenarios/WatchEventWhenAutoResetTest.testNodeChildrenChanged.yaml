name: A restored watch reports a new child that its client missed
about: >-
  Restates WatchEventWhenAutoResetTest.testNodeChildrenChanged.
preset: master
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - alice: create /a
    expect: ok
  - alice: ls -w /a
    expect: ok
  - stop: s1
  - until: s1 is down
  - bob: create /a/b
    expect: ok
  - start: s1
  - until: alice received NodeChildrenChanged /a
    within: 30s
