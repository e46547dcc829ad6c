name: Reconnecting to a follower doesn't fire a watch on an unchanged znode
about: >-
  Restates FollowerResyncConcurrencyTest.testFollowerWatcherResync.
preset: master
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s1 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - alice: create /a one
    expect: ok
  - bob: stat -w /a
    expect: ok
  - disconnect: bob
  - until: bob is connected
  - bob: get /a
    expect: one
  - wait: 5s
expect:
  - trace: { note: client-event, at: bob }
    times: 0
