# yaml-language-server: $schema=../scenario.schema.json
name: Does the order of a rolling restart matter?
about: Ties in an election go to the highest ID, so one order can hit the leader several times.
timing: simple
vary:
  order: ["s1, s2, s3, s4, s5", "s5, s4, s3, s2, s1"]
seeds: 1..20
show: [elections, app outage, app errors]
ensemble: { servers: 5 }
clients: [admin, { name: app, count: 3 }]
script:
  - until: all serving
  - admin: create /k
  - workload: { clients: app, do: set /k x, rate: 5/s }
  - repeat: $order
    do:
      - stop: $it
      - wait: 5s
      - start: $it
      - until: all serving
  - wait: 3s
expect:
  - app has expired below 1
