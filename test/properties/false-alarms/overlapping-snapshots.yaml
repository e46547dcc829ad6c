name: A snapshot begins while an earlier role's is unfinished
about: Each snapshot holds the history up to its own zxid, and s2 replays the rest in order.
seed: dense 8801813
timing: simple
mode: fine
ensemble: { snapCount: 8 }
clients:
  - { name: c1, connectDelay: 1ms }
  - { name: c2, connectDelay: 1ms }
  - { name: c3, connectDelay: 1ms }
script:
  - until: c1 is connected
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c2: create /a
    async: true
  - move: { client: c1, to: s3 }
    async: true
  - c2: create /a
    async: true
  - c3: delete /a
    async: true
  - c1: create /a
    async: true
  - c2: set /a v8
    async: true
  - c3: set /a v9
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - c3: create /a
    async: true
  - c3: create /a/a
    async: true
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - c3: create /a
    async: true
  - wait: 35ms
  - c3: create /a
    async: true
  - stall: { server: s2, thread: FollowerRequestProcessor, for: 5ms }
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - wait: 4ms
  - c1: close
    async: true
  - stall: { server: s3, thread: LearnerHandler, for: 31ms }
  - wait: 40ms
  - open: c1
    async: true
  - break: { between: [s2, s3], keep: [0, 0] }
  - wait: 2ms
  - c3: create /a
    async: true
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - wait: 100ms
  - power-loss: { server: s2, keep: drawn }
  - start: s2
