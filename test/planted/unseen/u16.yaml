title: Client doesn't restore recursive watches unless it also has a persistent one
area: watches
origin: slip
edits:
  - file: src/zookeeper/client/watch-manager.ts
    old: 'persistent.length + recursive.length === 0'
    new: 'persistent.length === 0'
scenario:
  clients: [alice, bob]
  script:
    - until: all serving
    - alice: create /jobs
    - alice: addWatch -m PERSISTENT_RECURSIVE /jobs
    - disconnect: alice
    - wait: 5s
    - bob: create /jobs/a
  expect:
    - alice received NodeCreated /jobs/a
