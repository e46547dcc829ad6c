title: Leader answers only one sync per proposal, hanging the other clients
area: broadcast
origin: slip
edits:
  - file: src/zookeeper/zab/broadcast.ts
    old: 'for (const { handler } of waiting)'
    new: 'for (const { handler } of waiting.slice(-1))'
scenario:
  clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }, { name: carol, servers: s3 }]
  script:
    - until: all serving
    - alice: create /a
    - bob: sync /a
    - carol: get /a
    - stall: { server: s1, thread: SyncThread }
    - stall: { server: s2, thread: SyncThread }
    - carol: set /a 1
      async: true
    - wait: 100ms
    - alice: sync /a
      async: true
    - wait: 100ms
    - bob: sync /a
      async: true
    - wait: 100ms
    - calm: all
    - wait: 1s
    - check: alice is idle
