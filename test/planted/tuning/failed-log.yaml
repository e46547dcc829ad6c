title: 'ZOOKEEPER-2247: Leader keeps leading after its log fails, blocking writes'
area: log and snapshot
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-2247
edits:
  - file: src/zookeeper/zab/leader.ts
    old: "if (peek(ctx.parts, ctx.refs.peer).failed) return { why: 'processor-failed', operands: [] };"
    new: ''
scenario:
  clients: [{ name: alice, servers: s1, timeout: 40s }]
  script:
    - until: all serving
    - alice: create /a 0
    - disk: { server: s3, fail: append }
    - alice: set /a 1
    - wait: 30s
    - kill: s2
    - wait: 60s
    - alice: set /a 2
      async: true
    - wait: 60s
  expect:
    - /a = 2 on s1
