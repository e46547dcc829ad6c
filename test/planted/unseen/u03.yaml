title: "ZOOKEEPER-1851: Follower doesn't forward create2 to the leader, hanging the client"
area: request processors
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1851
edits:
  - file: src/zookeeper/server/processors/follower-request-processor.ts
    old: 'if (!needsCommit(request, true)) return;'
    new: "if (!needsCommit(request, true) || request.operation.op === 'create2') return;"
scenario:
  clients: [{ name: alice, servers: s1 }]
  script:
    - until: all serving
    - alice: create2 /a
      expect: ok
