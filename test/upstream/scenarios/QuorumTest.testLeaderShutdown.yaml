name: No server dies when the leader drops every follower under load
about: >-
  Restates QuorumTest.testLeaderShutdown in part. It makes hundreds of writes instead of 10,000.
preset: master
ensemble: { servers: 5 }
clients:
  - { name: alice, servers: all }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - alice: create /k
    expect: ok
  - workload: { clients: alice, do: set /k x, outstanding: 50, for: 50ms }
  - wait: 20ms
  - repeat: 4
    do:
      - break: s5 - s$it
  - wait: 15s
expect:
  - all serving
