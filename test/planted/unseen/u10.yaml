title: Server never releases a closed connection's requests, so its throttler blocks everyone
area: throttling
origin: slip
edits:
  - file: src/zookeeper/server/processors/request-accounting.ts
    old: 'if (request.connection === NO_CONNECTION) return;'
    new: 'if (connectionAt(ctx, request.connection) === null) return;'
scenario:
  ensemble: { request_throttle_max_requests: 1 }
  clients: [{ name: alice, servers: s1 }]
  script:
    - until: all serving
    - alice: create /a
    - delay: { type: COMMIT, to: s1, by: 500ms }
    - alice: set /a 1
      async: true
    - wait: 100ms
    - disconnect: alice
    - wait: 5s
    - alice: set /a 2
      expect: ok
