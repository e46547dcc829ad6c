name: A server restarts while the network loses packets
seed: "44"
timing: realistic
ensemble: { fsync: 50us }
network: { latency: 300us }
clients: [{ name: a, servers: s1, curator: true }, { name: b, servers: s2, curator: true }, { name: c, servers: s3, curator: true }]
script:
  - until: all serving
  - a: create /k
  - b: get /k
  - c: get /k
  - workload: { clients: [a, b], do: set /k $n, rate: 5/s, for: 30s }
  - network: { loss: 60% }
  - wait: 1s
  - { power-loss: s2, for: 50ms }
  - wait: 2s
  - calm: all
  - wait: 400s
  - check: all serving
traceHash: a51b4f0cb9c77782
traceVersion: 0.11.0
