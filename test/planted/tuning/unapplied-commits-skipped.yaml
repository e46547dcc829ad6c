title: Leader doesn't send a joining follower the commits it hasn't applied
area: synchronization
origin: slip
edits:
  - file: src/zookeeper/zab/broadcast.ts
    old: 'for (const txn of leader.toBeApplied) {'
    new: 'for (const txn of []) {'
scenario:
  clients: [{ name: alice, servers: s1 }]
  script:
    - until: all serving
    - alice: create /a
    - kill: s2
    - stall: { server: s3, thread: CommitProcessor, for: 2s }
    - alice: create /b
    - start: s2
    - until: s2 serving
    - wait: 5s
  expect:
    - /b exists on all
