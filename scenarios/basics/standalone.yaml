# yaml-language-server: $schema=../scenario.schema.json
name: A standalone server
about: >
  A single server needs no election and no quorum, so a write is committed as soon as it's fsynced. The cost shows when the server loses power.
  Clients get no service until it's back, and its log is the only copy of the data.
ensemble: { servers: 1 }
clients: [{ name: alice, timeout: 10s }]
script:
  - until: all serving
  - until: alice is connected
  - alice: create /motd hello
    expect: /motd
  - alice: create -e /here
    expect: /here
  - alice: set /motd again
    expect: version = 1
  - kill: s1
  - wait: 1s
  - start: s1
  - until: all serving
  - until: alice is connected
    within: 30s
  - alice: get /motd
    expect: again
  - alice: stat /here
    expect: ok
  - power-loss: s1
  - wait: 1s
  - start: s1
  - until: alice is connecting
    within: 30s
  - until: alice is connected
    within: 30s
  - alice: set -v 1 /motd "still here"
    expect: version = 2
expect:
  - /motd = still here on all
  - { trace: { note: election-started }, times: 0 }
  - holds: [I-LOSS, I-AGR]
begin: all serving && alice is connected
