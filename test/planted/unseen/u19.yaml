title: Server sorts its files by name instead of zxid, losing recent writes
area: recovery
origin: other-system
source: https://github.com/sbtourist/Journal.IO/issues/15
edits:
  - file: src/zookeeper/zab/txn-log.ts
    old: '(a, b) => a.zxid - b.zxid'
    new: '(a, b) => (a.file < b.file ? -1 : 1)'
scenario:
  ensemble: { servers: 1, snapCount: 4 }
  clients: [alice]
  script:
    - until: all serving
    - repeat: 25
      do:
        - alice: create /n$it
    - kill: s1
    - start: s1
    - wait: 5s
  expect:
    - /n25 exists on s1
