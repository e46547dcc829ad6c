title: 'ZOOKEEPER-1784: Synchronizing observer ignores its promotion, so the leader loses its quorum'
area: reconfiguration
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1784
edits:
  - file: src/zookeeper/zab/sync-with-leader.ts
    old: 'activateSynced(ctx, configIn(packet.txn), packet)'
    new: 'false'
scenario:
  ensemble: { observers: 1, reconfigEnabled: true, skipACL: true }
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create /a
    - kill: s4
    - hold: { type: ACK, from: s4 }
    - start: s4
    - until: ACK from s4 to s3 in flight
    - alice: reconfig -add server.4=s4:2888:3888:participant;2181
    - calm: all
    - wait: 5s
    - kill: s1
    - alice: create /b
      expect: ok
