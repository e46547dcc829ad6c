# yaml-language-server: $schema=../scenario.schema.json
name: Live ensemble
about: >
  Three servers and two clients that each write once a second. The workbench opens with this scenario and keeps it running, so you can break
  something and see what it costs.
timing: simple
ensemble:
  servers: 3
clients:
  - { name: alice, servers: [s1, s2] }
  - { name: bob, servers: [s2, s3] }
  # These stay down until you add them under Traffic.
  - { name: carol, start: none }
  - { name: dave, start: none }
  - { name: erin, start: none }
  - { name: frank, start: none }
start: none
script:
  - start: all
  - until: all serving
    within: 10s
  - start: [alice, bob]
  - alice: create /alice 0
  - bob: create /bob 0
  - workload: { clients: [alice, bob], as: traffic, do: set /$client $n, rate: 1/s }
  - until: /alice = 1 on all
begin: /alice = 1 on all
expect:
  - { state: leader elected, before: 10s }
