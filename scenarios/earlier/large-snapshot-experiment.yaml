# yaml-language-server: $schema=../scenario.schema.json
name: Is initLimit long enough for this much data?
about: The leader dies just as s1 is replaced. The next leader needs s1 for a quorum, and gives up after initLimit ticks.
timing: simple
vary:
  data: [500MB, 3GB]
  initLimit: [10, 20, 40]
show: [recovery]
ensemble: { servers: 3, initLimit: $initLimit }
hardware: { bandwidth: 1Gbit/s, disk: 100MB/s, data: $data }
clients: [admin]
script:
  - until: all serving
  - admin: create /k
  - until: /k exists on all
  - kill: s1
  - wipe: s1
  - kill: leader
  - start: s1
  - until: s1 serving
    within: 10min
    measure: recovery
expect:
  - may-miss: recovery below 2min
