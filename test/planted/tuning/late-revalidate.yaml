title: "ZOOKEEPER-710: Server keeps a moved session's connection, returning SESSIONMOVED forever"
area: sessions
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-710
edits:
  - file: src/zookeeper/server/processors/final-request-processor.ts
    old: 'if (closesAsMoved(ctx, answer)) {'
    new: 'if (false) {'
scenario:
  clients: [{ name: alice, servers: 's1, s2', shuffle: false, timeout: 10s }]
  script:
    - until: all serving
    - move: { client: alice, to: s2 }
    - until: alice is connected to s2
      within: 10s
    - alice: create /a 0
    - hold: { type: REVALIDATE, from: s1, to: s3 }
    - move: { client: alice, to: s1 }
    - until: REVALIDATE from s1 to s3 in flight
      within: 10s
    - until: alice is connected to s2
      within: 20s
    - calm: all
    - wait: 60s
    - alice: set /a 1
      async: true
    - wait: 60s
    - alice: set /a 2
      async: true
    - wait: 5s
  expect:
    - /a = 2 on all
