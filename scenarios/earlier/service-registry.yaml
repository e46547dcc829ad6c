# yaml-language-server: $schema=../scenario.schema.json
name: Service registry
about: >
  Providers register under /services with ephemeral znodes, and a caller watches the list. A provider that restarts quickly finds its old
  znode, and vanishes with it unless it checks the owner.
timing: simple
options: { checkOwner: true }
clients:
  - { name: caller, run: caller, timeout: 6s, start: none }
  - { name: provider, count: 3, run: provider, timeout: 6s, start: none }
  - { name: setup, start: none, faults: [] }
script:
  - until: all serving
  - start: setup
  - setup: create /services
  - setup: close
  - start: [provider, caller]
  - until: caller reports providers 3
begin: caller reports providers 3
eventually:
  - caller reports providers 3
try:
  Kill a provider: { kill: provider1 }
  Restart a provider quickly: [{ kill: provider2 }, { start: provider2 }]
  Kill two of ZooKeeper's servers: { kill: [s1, s2] }
next: [apps/configuration, apps/shard-assignment]
program: service-registry.ts
