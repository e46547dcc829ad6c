name: A local session on the leader can reconnect there, but not elsewhere
about: >-
  Restates SessionUpgradeTest.testLocalSessionsWithoutEphemeralOnLeader in part. It tries one other server, and leaves out reusing a
  closed session's ID.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: [s3, s4] }
start: none
script:
  - start: s1, s2, s3
  - until: leader is s3
  - start: s4, s5
  - until: all serving
  - start: alice
  - until: alice is connected to s3
  - repeat: 5
    do:
      - alice: create /a$it
        expect: ok
  - move: { client: alice, to: s3 }
  - alice: create /b
    expect: ok
  - move: { client: alice, to: s4 }
  - alice: create /c
    expect: [SESSIONEXPIRED, CONNECTIONLOSS]
