title: Busy server throttles closeSession, leaving a closed client's ephemeral znodes behind
area: throttling
origin: slip
edits:
  - file: src/zookeeper/server/processors/request-throttler.ts
    old: "op === 'ping' || op === 'closeSession'"
    new: "op === 'ping'"
scenario:
  ensemble: { throttled_op_wait_time: 100ms }
  clients: [{ name: alice, servers: s1, timeout: 40s }]
  script:
    - until: all serving
    - alice: create -e /alice
    - stall: { server: s1, thread: RequestThrottler, for: 300ms }
    - alice: close
    - wait: 5s
    - check: /alice missing on all
