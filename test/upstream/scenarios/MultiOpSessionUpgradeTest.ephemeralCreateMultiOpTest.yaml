name: A multi with an ephemeral create upgrades a local session
about: >-
  Restates MultiOpSessionUpgradeTest.ephemeralCreateMultiOpTest.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - alice: create /m
    expect: ok
  - check: session of alice unknown on leader
  - alice: multi { set -v 0 /m x; create -e /m/e x; create /m/p x; create -e /m/q x }
    expect: ok
  - alice: get /m/e
    expect: x
  - alice: get /m/p
    expect: x
  - alice: get /m/q
    expect: x
expect:
  - session of alice known on all
