title: 'ZOOKEEPER-3084: Server keeps running without its election port, so it never rejoins'
area: election
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-3084
edits:
  - file: src/zookeeper/zab/listener.ts
    old: "ctx.effects.push({ type: 'exit', reason: 'election-port' });"
    new: 'ctx.thread.ending = true;'
scenario:
  script:
    - until: all serving
    - kill: s1
    - dns: { server: s1, resolves: false }
    - start: s1
    - wait: 10s
    - calm: all
    - wait: 4min
  expect:
    - s1 serving
