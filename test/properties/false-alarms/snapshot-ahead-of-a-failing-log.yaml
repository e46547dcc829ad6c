name: A snapshot that was never synced, and a power loss
about: >-
  The disk of s2 fails to sync its log, and the newest snapshot holds a transaction that the log lacks. s2 joins again with it, and loses power.
check: [I-CODE, I-BOOT]
seed: 1
timing: simple
mode: coarse
ensemble: { snapCount: 8 }
clients:
  - { name: c1, connectDelay: 100ms }
  - c2
script:
  - disk: { server: s2, slow: 20 }
  - until: c2 is connected
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - disk: { server: s2, fail: fsync }
  - c2: create /a
    async: true
  - wait: 1s
  - power-loss: s2
  - start: s2
