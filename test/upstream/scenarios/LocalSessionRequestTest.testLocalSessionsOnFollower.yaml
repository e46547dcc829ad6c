name: Local sessions on a follower open, close, and expire without a transaction
about: >-
  Restates LocalSessionRequestTest.testLocalSessionsOnFollower.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s1, timeout: 4s }
  - { name: bob, servers: s1 }
start: none
script:
  - start: s1, s2, s3
  - until: leader is s3
  - start: s4, s5
  - until: all serving
  - start: alice, bob
  - until: alice is connected
  - until: bob is connected
  - kill: alice
  - bob: close
    expect: ok
  - wait: 8s
expect:
  - trace: { note: committed }
    times: 0
