title: Follower answers sync without asking the leader, causing stale reads
area: broadcast
origin: other-system
source: https://github.com/etcd-io/etcd/issues/741
edits:
  - file: src/zookeeper/server/processors/request.ts
    old: "matchSyncs && request.operation.op === 'sync'"
    new: 'false'
scenario:
  clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }]
  script:
    - until: all serving
    - alice: create /a old
    - bob: sync /a
    - delay: { type: COMMIT, to: s1, by: 1s }
    - bob: set /a new
    - alice: sync /a
    - alice: get /a
      expect: new
