# yaml-language-server: $schema=../scenario.schema.json
name: Do observers slow down writes?
about: Observers take some clients off the leader and don't vote, but the leader sends every transaction to each of them.
timing: simple
vary:
  observers: [0, 2, 6]
show: [writes throughput, writes p50]
ensemble: { servers: 3, observers: $observers }
network: { latency: 50us..100us }
hardware: { bandwidth: 1Gbit/s }
clients: [{ name: app, count: 90 }]
script:
  - until: all serving
  - wait: 2s
  - workload: { clients: app, as: setup, do: create /$client, rate: 1/s, for: 1s }
  - wait: 1.1s
  - workload: { clients: app, as: writes, do: set /$client x, size: 1024B, outstanding: 8, warmup: 200ms, for: 700ms }
  - wait: 1s
