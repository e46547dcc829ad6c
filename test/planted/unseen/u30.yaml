title: "ZOOKEEPER-1576: Client gives up if one server's name doesn't resolve"
area: client
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1576
edits:
  - file: src/zookeeper/client/read-thread.ts
    old: "return leave(ctx, 'unknown-host');"
    new: |-
      {
        ctx.thread.ending = true;
        return isCurrent(ctx) ? expireSession(ctx, 'client') : undefined;
      }
scenario:
  clients: [{ name: alice, servers: 's1, s2', start: none }]
  script:
    - until: all serving
    - dns: { server: s1, resolves: false }
    - start: alice
    - wait: 5s
  expect:
    - alice is connected
