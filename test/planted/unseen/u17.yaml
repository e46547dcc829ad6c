title: Leader skips expiry times that passed during a pause, keeping dead sessions
area: sessions
origin: slip
edits:
  - file: src/zookeeper/server/session-tracker.ts
    old: 'bucket + ctx.config.tickUs'
    new: 'expiryOf(ctx, 0)'
scenario:
  clients: [{ name: alice, servers: s3, timeout: 4s }]
  script:
    - until: all serving
    - alice: create -e /alice
    - kill: alice
    - pause: s3
    - wait: 7s
    - calm: all
    - wait: 30s
  expect:
    - /alice missing on all
