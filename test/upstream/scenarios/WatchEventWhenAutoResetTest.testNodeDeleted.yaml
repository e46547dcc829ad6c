name: A restored watch reports a deletion that its client missed
about: >-
  Restates WatchEventWhenAutoResetTest.testNodeDeleted.
preset: master
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - alice: create /get
    expect: ok
  - alice: get -w /get
    expect: ok
  - stop: s1
  - until: s1 is down
  - bob: delete /get
    expect: ok
  - start: s1
  - until: alice received NodeDeleted /get
    within: 30s
  - alice: create /stat
    expect: ok
  - alice: stat -w /stat
    expect: ok
  - stop: s1
  - until: s1 is down
  - bob: delete /stat
    expect: ok
  - start: s1
  - until: alice received NodeDeleted /stat
    within: 30s
  - alice: create /ls
    expect: ok
  - alice: ls -w /ls
    expect: ok
  - stop: s1
  - until: s1 is down
  - bob: delete /ls
    expect: ok
  - start: s1
  - until: alice received NodeDeleted /ls
    within: 30s
