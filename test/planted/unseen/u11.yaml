title: 'ZOOKEEPER-2901: Server with an ID above 127 creates ephemeral znodes that never expire'
area: sessions
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-2901
edits:
  - file: src/zookeeper/server/tree/ephemeral-type.ts
    old: 'owner.startsWith(ttlMark)'
    new: "owner >= '8'"
scenario:
  ensemble: { servers: [{ name: s1, sid: 1 }, { name: s2, sid: 2 }, { name: s3, sid: 200 }] }
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create -e /alice
    - alice: close
  expect:
    - /alice missing on all
