name: Truncation discards a snapshot that picked up uncommitted transactions
about: >-
  s1 starts a snapshot at 1.4, loses its leader, and applies the uncommitted rest of its log. The snapshot picks up a closeSession from there. When the
  leader truncates s1 back to 1.4, s1 must not reload that snapshot, even though its name isn't above the cut.
seed: dense 1185
timing: simple
mode: fine
ensemble: { tickTime: 200ms, snapCount: 4 }
clients:
  - { name: c1, connectDelay: 1ms }
  - { name: c2, connectDelay: 1ms }
  - { name: c3, connectDelay: 1ms }
script:
  - wait: 1.013s
  - c1: create /a
    async: true
  - wait: 1ms
  - c1: close
    async: true
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - c3: create /a
    async: true
  - c2: create /a
    async: true
  - c3: create /a
    async: true
  - wait: 3ms
  - break: s1 - s3
  - c2: create /a
    async: true
  - wait: 3ms
  - stall: { server: s3, thread: LearnerHandler, for: 15ms }
  - c2: create /a
    async: true
  - c2: delete /a
    async: true
  - c3: close
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
  - c2: create /a
    async: true
