name: A client moves on while its watches are being restored
about: >
  s2 sends c2 the event that it missed. Before s2 replies to setWatches, c2 has attached its session to s1.
seed: dense 740003722
timing: simple
mode: fine
ensemble: { tickTime: 200ms, snapCount: 16 }
check: [I-REF]
clients:
  - { name: c1, connectDelay: 1ms }
  - { name: c2, connectDelay: 1ms }
  - { name: c3, connectDelay: 1ms }
script:
  - until: all serving
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: addWatch /a
    async: true
  - c2: create /b
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: stat -w /b/z
    async: true
  - wait: 710ms
  - c1: create /a
    async: true
  - wait: 220us
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - wait: 100us
  - move: { client: c2, to: s2 }
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c3: create /a
    async: true
  - wait: 600us
  - c3: create /a
    async: true
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /b/z
    async: true
  - move: { client: c1, to: s2 }
    async: true
  - c3: create /a
    async: true
  - c3: close
    async: true
  - c2: multi { set /a/x v12; set /a v12 }
    async: true
  - c2: set /a v13
    async: true
  - c2: delete /a
    async: true
  - wait: 4ms
  - c1: multi { check /a; create2 -s /m- v10137; set / v10137 }
    async: true
  - c2: getChildren /
    async: true
  - c2: create /a
    async: true
  - c1: get /a/x
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c1: addWatch /a
    async: true
  - move: { client: c2, to: s3 }
    async: true
  - c1: create /a
    async: true
  - c1: close
    async: true
  - wait: 2ms
  - move: { client: c2, to: s2 }
    async: true
  - wait: 5.7ms
  - stall: { server: s2, thread: QuorumPeer, for: 5ms }
  - wait: 5ms
  - stall: { server: s2, thread: CommitProcessor, for: 5ms }
  - c2: delete /a
    async: true
  - wait: 3ms
  - c2: create /a
    async: true
  - wait: 2.738ms
  - c2: delete /a
    async: true
  - move: { client: c2, to: s1 }
    async: true
