# yaml-language-server: $schema=../scenario.schema.json
name: Live configuration
about: >
  A database publishes its host and password in two znodes, and workers watch them. The update is atomic, but a worker's two reads aren't, so
  it has to compare their zxids.
timing: simple
options: { compareZxids: true }
clients:
  - { name: worker, count: 3, run: worker, timeout: 6s, start: none }
  - { name: database, run: database, timeout: 6s, start: none }
  - { name: setup, start: none, faults: [] }
script:
  - until: all serving
  - start: setup
  - setup: multi { create /host 0; create /password 0 }
  - setup: close
  - start: database
  - until: /host = 1 on all
  - start: worker
  - until: worker reports version above 0
begin: worker reports version above 0
try:
  Delay a worker's second read: { delay: { from: worker1, op: get, path: /password, by: 3200ms } }
  Cut a worker off from ZooKeeper: { cut: worker1 <> all }
  Expire a worker's session: { expire: worker2 }
  Kill ZooKeeper's leader: { kill: leader }
next: [apps/shard-assignment, apps/lock]
program: configuration.ts
