# yaml-language-server: $schema=../scenario.schema.json
name: Which session timeout survives a long pause?
about: A client that freezes, as in a garbage collection, sends no heartbeats. Its session expires if the silence outlasts the timeout.
timing: simple
vary:
  pause: [8s, 15s]
  timeout: [6s, 10s, 18s, 30s]
seeds: 1..10
show: [app expired, app errors]
clients: [admin, { name: app, count: 3, timeout: $timeout }]
script:
  - until: all serving
  - admin: create /k
  - workload: { clients: app, do: get /k, rate: 2/s }
  - wait: 3s
  - pause: app
  - wait: $pause
  - resume: app
  - wait: 5s
