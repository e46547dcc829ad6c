# yaml-language-server: $schema=../scenario.schema.json
name: How many slow disks does it take to slow down writes?
about: A write waits for a quorum of fsyncs, so the ensemble hides slow disks as long as a quorum has fast ones.
timing: simple
vary:
  slow: [s1, s3, "s1, s2", "s1, s2, s3"]
seeds: 1..10
show: [app p50, app p99, elections]
clients: [admin, { name: app, count: 3 }]
script:
  - until: all serving
  - admin: create /k
  - disk: { server: $slow, slow: 100 }
  - workload: { clients: app, do: set /k x, rate: 5/s, warmup: 2s }
  - wait: 10s
