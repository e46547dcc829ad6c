name: Only the first ephemeral create upgrades a session, and a read doesn't
about: >-
  Restates MultiOpSessionUpgradeTest.directCheckUpgradeSessionTest.
preset: master
ensemble: { servers: 5, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - check: leader is s5
  - until: alice is connected
  - alice: create /a
    expect: ok
  - alice: get /a
    expect: ok
  - check: session of alice unknown on leader
  - alice: create -e /a/e
    expect: ok
  - check: session of alice known on leader
  - alice: create -e /a/f
    expect: ok
expect:
  - trace: { note: committed }
    times: 4
