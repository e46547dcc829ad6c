# yaml-language-server: $schema=../scenario.schema.json
name: Live group
about: >
  Two clients start out writing once a second, and have an ephemeral znode under /online. It lasts as long as its client's session, which a long outage can
  end. The run never stops, so break something and see what it costs.
timing: realistic
ensemble:
  servers: 3
clients:
  - { name: alice, registers: /online/$client, servers: [s1, s2] }
  - { name: bob, registers: /online/$client, servers: [s2, s3] }
  # These stay down until you add them under Traffic.
  - { name: carol, registers: /online/$client, start: none }
  - { name: dave, registers: /online/$client, start: none }
  - { name: erin, registers: /online/$client, start: none }
  - { name: frank, registers: /online/$client, start: none }
start: none
script:
  - start: all
  - until: all serving
    within: 10s
  # They start in turn, so that they don't both try to create /online.
  - start: alice
  - until: /online/alice exists on leader
  - start: bob
  - until: /online/bob exists on leader
  - alice: create /alice 0
  - bob: create /bob 0
  - workload: { clients: [alice, bob], as: traffic, do: set /$client $n, rate: 1/s }
  - until: /alice = 1 on all
begin: /alice = 1 on all
expect:
  - { state: leader elected, before: 10s }
