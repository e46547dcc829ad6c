title: 'ZOOKEEPER-1551: Observer ignores writes that arrive between NEWLEADER and UPTODATE'
area: observers
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1551
edits:
  - file: src/zookeeper/zab/sync-with-leader.ts
    old: 'learner.packetsCommitted.push(txn.zxid);'
    new: ''
scenario:
  ensemble: { observers: 1 }
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create /a
    - kill: s4
    - hold: { type: ACK, from: s4 }
    - start: s4
    - until: ACK from s4 to s3 in flight
    - alice: create /b
    - calm: all
    - wait: 5s
    - alice: create /c
  expect:
    - /b exists on all
