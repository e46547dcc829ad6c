name: Local sessions on the leader open, close, and expire without a transaction
about: >-
  Restates LocalSessionRequestTest.testLocalSessionsOnLeader.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s3, timeout: 4s }
  - { name: bob, servers: s3 }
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
