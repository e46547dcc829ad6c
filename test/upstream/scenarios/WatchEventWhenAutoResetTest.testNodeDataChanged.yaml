name: A restored watch reports new data that its client missed
about: >-
  Restates WatchEventWhenAutoResetTest.testNodeDataChanged.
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
  - alice: stat -w /a
    expect: ok
  - stop: s1
  - until: s1 is down
  - bob: set -v 0 /a x
    expect: ok
  - start: s1
  - until: alice received NodeDataChanged /a
    within: 30s
