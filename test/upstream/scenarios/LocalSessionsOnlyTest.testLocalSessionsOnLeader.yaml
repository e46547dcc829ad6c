name: Without upgrades, a session on the leader can't create ephemeral znodes
about: >-
  Restates LocalSessionsOnlyTest.testLocalSessionsOnLeader in part. Session IDs aren't compared.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true }
clients:
  - { name: alice, servers: [s3, s4] }
  - { name: bob, servers: s3 }
  - { name: carol, servers: s1 }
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
  - alice: create -e /e
    expect: EPHEMERALONLOCALSESSION
  - alice: close
    expect: ok
  - start: bob, carol
  - until: bob is connected
  - until: carol is connected
  - repeat: 5
    do:
      - bob: stat /a$it
        expect: ok
      - carol: stat /a$it
        expect: ok
  - bob: stat /e
    expect: NONODE
  - carol: stat /e
    expect: NONODE
