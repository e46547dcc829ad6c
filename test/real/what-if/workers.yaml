name: How many znodes do synchronous workers create?
about: Table 2 of the ZooKeeper paper, without its asynchronous deletes. The fsync time is fitted to one worker.
preset: 3.9.5
timing: realistic
vary: { workers: [1, 10, 20] }
show: [app throughput]
ensemble: { fsync: 590us }
network: { latency: 50us..100us }
hardware: {}
clients: [{ name: app, count: $workers }]
script:
  - until: all serving
  - wait: 2s
  - workload: { clients: app, do: create /$client-$n x, size: 1024B, outstanding: 1, for: 500ms }
  - wait: 500ms
