name: A session that was upgraded on the leader can move, and its znodes end with it
about: >-
  Restates SessionUpgradeTest.testUpgradeWithEphemeralOnLeader in part. It leaves out reusing a closed session's ID.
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
      - alice: create -e /e$it
        expect: ok
  - move: { client: alice, to: s4 }
  - repeat: 5
    do:
      - alice: stat /e$it
        expect: ok
  - alice: close
    expect: ok
expect:
  - /e* missing on all
  - session of alice unknown on all
