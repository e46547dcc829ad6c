# yaml-language-server: $schema=../scenario.schema.json
name: What do more servers cost?
about: Table 1 of the ZooKeeper paper. Each server adds read capacity and slows down writes.
timing: simple
vary:
  servers: [3, 5, 7, 9, 13]
show: [reads throughput, writes throughput]
ensemble: { servers: $servers, globalOutstandingLimit: 2000 }
network: { latency: 50us..100us }
hardware: { bandwidth: 1Gbit/s }
clients: [{ name: app, count: 250 }]
script:
  - until: all serving
  - wait: 2s
  - workload: { clients: app, as: setup, do: create /$client, rate: 1/s, for: 1s }
  - wait: 1.1s
  - workload: { clients: app, as: writes, do: set /$client x, size: 1024B, outstanding: 4, warmup: 400ms, for: 1.4s }
  - wait: 2s
  - workload: { clients: app, as: reads, do: get /$client, outstanding: 4, warmup: 30ms, for: 100ms }
  - wait: 100ms
