title: Server doesn't index a snapshot's ephemeral znodes, so they outlive their sessions
area: sessions
origin: slip
edits:
  - file: src/zookeeper/server/tree/data-tree.ts
    old: 'makeNode(path, node, node.data, node.acl));'
    new: |-
      makeNode(path, node, node.data, node.acl));
      own(parts, refs.ephemerals).delete(node.ephemeralOwner);
scenario:
  ensemble: { forceSnapshotSync: true }
  clients: [{ name: alice, servers: s1, timeout: 40s }]
  script:
    - until: all serving
    - alice: create -e /alice
    - kill: s2
    - start: s2
    - until: s2 serving
    - kill: s3
    - wait: 10s
    - alice: close
    - wait: 1s
  expect:
    - /alice missing on s2
