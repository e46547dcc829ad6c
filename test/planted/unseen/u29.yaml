title: Leader rejects an older epoch's longer log, so no quorum forms
area: discovery
origin: slip
edits:
  - file: src/zookeeper/zab/discovery.ts
    old: '(a.currentEpoch === b.currentEpoch && a.lastZxid > b.lastZxid)'
    new: 'a.lastZxid > b.lastZxid'
scenario:
  clients: [{ name: alice, servers: s3, timeout: 40s }]
  script:
    - until: all serving
    - alice: create /a
    - partition: [[s3, alice]]
    - alice: create /b
      async: true
    - wait: 100ms
    - kill: s3
    - until: leader is s2
    - until: s1 has currentEpoch 2
    - wait: 100ms
    - kill: s2
    - heal: all
    - start: s3
    - wait: 4min
  expect:
    - s1 serving
