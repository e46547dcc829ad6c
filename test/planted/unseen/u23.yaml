title: Leader times acks from an old proposal, dropping followers under steady load
area: broadcast
origin: slip
edits:
  - file: src/zookeeper/zab/sync-limit-check.ts
    old: 'handler.limitTime = handler.limitNextTime;'
    new: ''
scenario:
  ensemble: { tickTime: 200ms }
  network: { latency: 20ms }
  clients: [{ name: alice, servers: s3, timeout: 4s }]
  script:
    - until: all serving
    - alice: create /a
    - workload: { clients: alice, do: set /a $n, rate: 100/s, for: 2s }
    - wait: 3s
  expect:
    - { trace: { note: handler-closed }, times: 0 }
