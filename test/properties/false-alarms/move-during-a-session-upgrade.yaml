name: A client moves while its local session is being upgraded
about: >
  The leader doesn't know Alice's session yet when s2 asks about it. The upgrade commits before she hears that the session has expired.
timing: simple
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
check: [I-CAUSE]
clients: [{ name: alice, shuffle: false, connectDelay: 1ms }]
script:
  - until: all serving
  - alice: create /a
  - until: alice is connected to s1
  - hold: { type: REQUEST, from: s1 }
  - hold: { type: REVALIDATE, to: s2 }
  - alice: create -e /b
    async: true
  - wait: 10ms
  - move: { client: alice, to: s2 }
    async: true
  - wait: 200ms
  - release: { type: REQUEST, from: s1 }
  - until: /b exists on leader
  - release: { type: REVALIDATE, to: s2 }
  - wait: 1s
