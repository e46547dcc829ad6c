title: Leader synchronizes an empty follower from a purged log, omitting older writes
area: synchronization
origin: other-system
source: https://github.com/lerna-stack/akka-entity-replication/issues/105
edits:
  - file: src/zookeeper/zab/sync-plan.ts
    old: ' || first.zxid > peerLastZxid'
    new: ''
scenario:
  ensemble: { snapCount: 4, commitLogCount: 2, purgeInterval: 1s, snapshotSizePermille: 0 }
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create /old
    - repeat: 25
      do:
        - alice: create /n$it
    - wait: 2s
    - kill: s1
    - wipe: s1
    - start: s1
    - wait: 5s
  expect:
    - /old exists on s1
