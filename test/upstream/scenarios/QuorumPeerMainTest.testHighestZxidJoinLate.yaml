name: The server with the highest zxid joins late and loses its last write
about: >-
  Restates QuorumPeerMainTest.testHighestZxidJoinLate.
preset: master
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - bob: create /x old
    expect: ok
  - bob: create /y old
    expect: ok
  - stop: s1, s2
  - until: s1, s2 are down
  - bob: set /x new
    async: true
  - until: s3 has synced 1.5
  - stop: s3
  - until: s3 is down
  - start: s1, s2
  - until: alice is connected
  - alice: get /x
    expect: old
  - alice: set /y new
    expect: ok
  - start: s3
  - until: bob is connected
  - bob: get /x
    expect: old
  - bob: get /y
    expect: new
