# yaml-language-server: $schema=../scenario.schema.json
name: Container and TTL znodes
about: >
  ZooKeeper deletes a container once its last child is gone, so locks and queues need no cleanup. It deletes a TTL znode that has no children and
  hasn't been written to within its time to live. Neither kind depends on a session. The leader checks every minute (every second here) and deletes
  them with its own transactions, so a znode lives slightly longer than its TTL.
ensemble:
  extendedTypesEnabled: true # without this, a TTL create fails with UNIMPLEMENTED
  containerCheckInterval: 1s
  containerMaxNeverUsedInterval: 5s
clients:
  - name: alice
    servers: s1
script:
  - until: all serving
    within: 5s
  - alice: create -c /locks
    expect: /locks
  - alice: create /locks/a
    expect: /locks/a
  - wait: 3s
  - check: /locks exists on all
  - alice: delete /locks/a
    expect: ok
  - until: /locks missing on all
    within: 5s
  - alice: create -t 3000 /lease alice
    expect: /lease
  - wait: 2s
  - alice: set /lease "still there" # a write restarts the TTL
    expect: ok
  - wait: 2s
  - check: /lease exists on all
  - until: /lease missing on all
    within: 5s
  # A container that has never had a child is kept for a while, because its first child may be on the way.
  - alice: create -c /unused
    expect: /unused
  - wait: 3s
  - check: /unused exists on all
  - until: /unused missing on all
    within: 5s
expect:
  - same tree on all
begin: /locks/a exists on all && alice is idle
