# yaml-language-server: $schema=../scenario.schema.json
name: How much does a noisy tenant slow down the others?
about: Large writes fill the leader's network link, and every other write waits behind them.
timing: simple
vary:
  size: [1KB, 100KB, 900KB]
seeds: 1..3
show: [quiet p50, quiet p99, noisy throughput]
hardware: { bandwidth: 1Gbit/s }
clients: [admin, { name: quiet, count: 3 }, { name: noisy, count: 3 }]
script:
  - until: all serving
  - admin: create /quiet
  - admin: create /noisy
  - wait: 1s
  - workload: { clients: noisy, do: set /noisy x, size: $size, outstanding: 20 }
  - workload: { clients: quiet, do: set /quiet x, rate: 50/s }
  - wait: 2s
expect:
  - may-miss: quiet has p99 below 100ms
