# yaml-language-server: $schema=../scenario.schema.json
name: How long are writes down when the leader fails?
about: A crash closes connections at once. A frozen leader is noticed only after syncLimit ticks.
timing: simple
vary:
  fault: [kill, pause, power-loss]
  tick: [2s, 500ms]
seeds: 1..20
show: [app outage, app errors, app expired]
ensemble: { servers: 3, tickTime: $tick }
clients: [admin, { name: app, count: 3, timeout: 10s }]
script:
  - until: all serving
  - admin: create /k
  - workload: { clients: app, do: set /k x, rate: 10/s }
  - wait: 3s
  - $fault: leader
  - wait: 20s
expect:
  - may-miss: app has outage below 10s
