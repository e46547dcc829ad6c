name: Two ephemeral creates at once upgrade a session only once
about: >-
  Restates SessionUpgradeQuorumTest.testOnlyUpgradeSessionOnce.
preset: master
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - until: alice is connected
  - alice: create -e /a
    async: true
    expect: ok
  - alice: create -e /b
    expect: ok
expect:
  - trace: { note: committed }
    times: 3
