title: Server counts refused connections against maxClientCnxns forever, locking out the client
area: throttling
origin: slip
edits:
  - file: src/zookeeper/server/connections.ts
    old: 'countClosed(state.perHost, host);'
    new: 'if (session !== NO_SESSION) countClosed(state.perHost, host);'
scenario:
  ensemble: { maxClientCnxns: 4 }
  clients: [{ name: alice, servers: s1, timeout: 40s }]
  script:
    - until: all serving
    - alice: create /a
    - kill: [s2, s3]
    - wait: 10s
    - start: [s2, s3]
    - wait: 60s
  expect:
    - alice is connected
