title: Leader forgets a pending write when an earlier one commits, misjudging versions
area: request processors
origin: slip
edits:
  - file: src/zookeeper/server/processors/outstanding-changes.ts
    old: 'if (changes.forPath.get(record.key) === record) '
    new: ''
scenario:
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create /a
    - wait: 100ms
    - delay: { type: ACK, zxid: '1.3', by: 50ms, times: 2 }
    - hold: { type: PROPOSAL, zxid: '1.4', times: 2 }
    - alice: set /a x
      async: true
    - alice: set /a y
      async: true
    - wait: 100ms
    - alice: set -v 1 /a z
      async: true
    - wait: 100ms
    - calm: all
  expect:
    - /a = y on all
