title: Server restores child watches by mzxid, missing changes during a disconnect
area: watches
origin: slip
edits:
  - file: src/zookeeper/server/watch-operations.ts
    old: 'node.pzxid > operation.relativeZxid'
    new: 'node.mzxid > operation.relativeZxid'
scenario:
  clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }]
  script:
    - until: all serving
    - bob: create /jobs
    - alice: sync /jobs
    - alice: ls -w /jobs
    - disconnect: alice
      async: true
    - bob: create /jobs/a
    - wait: 5s
  expect:
    - alice received NodeChildrenChanged /jobs
