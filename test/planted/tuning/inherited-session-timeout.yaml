title: New leader gives inherited sessions the minimum timeout, expiring them early
area: sessions
origin: slip
edits:
  - file: src/zookeeper/server/session-tracker.ts
    old: "ctx.refs.sessions)) {\n    addSession(ctx, tracker, session, timeoutMs);"
    new: "ctx.refs.sessions)) {\n    addSession(ctx, tracker, session, ctx.config.minSessionTimeoutMs);"
scenario:
  clients: [{ name: alice, timeout: 40s }]
  script:
    - until: all serving
    - alice: create -e /alice
    - cut-off: alice
    - kill: leader
    - wait: 10s
    - let-back: alice
    - wait: 20s
  expect:
    - session of alice not expired
