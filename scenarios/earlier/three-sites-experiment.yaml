# yaml-language-server: $schema=../scenario.schema.json
name: What do clients see when a data center is lost?
about: Five servers in three sites survive the loss of any one. Latency depends on where the leader is.
timing: simple
vary:
  lost: [east, west, europe]
seeds: 1..10
show: [after outage, before p50, after p50]
ensemble: { servers: 5 }
sites:
  east: [s1, s2, app]
  west: [s4, s5]
  europe: [s3]
network:
  between: { east - west: 30ms, east - europe: 40ms, west - europe: 70ms }
clients: [admin, { name: app, count: 2, servers: [s1, s2, s3, s4, s5], timeout: 30s }]
script:
  - until: all serving
  - admin: create /k
  - workload: { clients: app, as: before, do: set /k x, rate: 5/s, for: 5s }
  - wait: 5s
  - workload: { clients: app, as: after, do: set /k x, rate: 5/s }
  - power-loss: $lost
  - wait: 1min
