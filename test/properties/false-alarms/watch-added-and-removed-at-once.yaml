name: A client removes a persistent watch before the reply to adding it again, while its server lags behind a change
timing: simple
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - alice: addWatch /a
  - bob: sync /a
  - hold: { type: COMMIT, to: s1 }
  - bob: create /a/b
  - alice: addWatch /a
    async: true
  - alice: removewatches /a
  - calm: all
  - alice: sync /a
  - wait: 5s
