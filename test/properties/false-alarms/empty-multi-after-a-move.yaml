name: An empty multi from the old connection commits late, but writes nothing
timing: simple
clients: [{ name: alice, servers: 's1, s2', shuffle: false }]
script:
  - until: all serving
  - alice: create /a
  - move: { client: alice, to: s1 }
  - until: alice is connected to s1
  - hold: { type: REQUEST, from: s1 }
  - alice: multi { }
    async: true
  - wait: 10ms
  - move: { client: alice, to: s2 }
  - until: alice is connected to s2
  - alice: set /a 1
  - calm: all
  - wait: 100ms
