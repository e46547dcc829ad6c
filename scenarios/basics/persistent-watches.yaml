# yaml-language-server: $schema=../scenario.schema.json
name: Persistent watches
about: >
  A persistent watch reports every change to a znode and to its list of children. A recursive watch reports every change to the znode and its
  descendants, but not to their lists of children. Neither is removed when it fires. A client keeps both when it moves to another server, but misses
  changes made during the move.
clients:
  - name: alice
    servers: s1
  - name: bob
    servers: s2
script:
  - until: all serving
    within: 5s
  - bob: create /app
    expect: /app
  - alice: sync /
  - alice: addWatch -m PERSISTENT /app
    expect: ok
  - alice: addWatch /config # recursive, and the znode doesn't have to exist
    expect: ok
  - bob: set /app 1
  - bob: set /app 2
  - bob: create /app/x
  - bob: create /config
  - bob: create /config/colour blue
  - bob: set /config/colour green
  - wait: 1s
  # She misses the change made while she's disconnected, but is notified of the next one.
  - partition: [[alice]]
  - wait: 8s
  - bob: set /config/colour red
  - heal: all
  - until: alice is connected
    within: 20s
  - bob: delete /config/colour
    async: true
    expect: ok
  - until: alice noted client-event path=/config/colour event=NodeDeleted
    within: 5s
  - alice: removewatches -p /app
    expect: ok
  - alice: removewatches -p /app
    expect: NOWATCHER
  - bob: set /app 3
  - wait: 1s
expect:
  - trace: { note: client-event, path: /app, event: NodeDataChanged, at: alice }
    times: 2
  - trace: { note: client-event, path: /app, event: NodeChildrenChanged, at: alice }
    times: 1
  - trace: { note: client-event, path: /config, at: alice }
    times: 1
  - trace: { note: client-event, path: /config/colour, event: NodeDataChanged, at: alice }
    times: 1
  - trace: { note: client-event, path: /config/colour, at: alice }
    times: 3
begin: /app exists on leader && bob is idle
