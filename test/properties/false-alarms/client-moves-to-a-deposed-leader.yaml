name: A client moves to a deposed leader while its write waits at the new one
timing: simple
ensemble: { servers: 3 }
clients: [{ name: alice, timeout: 30s }]
script:
  - until: all serving
  - alice: create /a
  - wait: 10ms
  - cut: [s3 <> s1, s3 <> s2]
  - kill: [s1, s2]
  - start: [s1, s2]
  - until: s2 serving
  - move: { client: alice, to: s2 }
  - until: alice is connected to s2
  - stall: { server: s2, thread: PrepRequestProcessor, for: 500ms }
  - alice: set /a x
    async: true
  - wait: 10ms
  - cut: alice > s2
  - move: { client: alice, to: s3 }
  - until: alice is connected to s3
  - wait: 1s
expect:
  - /a = x on s2
