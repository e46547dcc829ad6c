name: A database is cleared during a snapshot
about: >-
  s2 begins a snapshot, runs out of zxids, and reads its database from disk again. The snapshot must not hold parts of both trees.
seed: episodes 90155418
timing: simple
mode: fine
ensemble: { tickTime: 200ms, snapCount: 8, maxCounter: 6 }
clients:
  - c1
script:
  - until: c1 is connected
  - c1: multi { create /lock; create /election; create /queue; create /barrier; create /guarded }
    async: true
  - wait: 300ms
  - pause: s3
  - wait: 2s
  - c1: create /e0
    async: true
  - c1: create /b
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - wait: 600ms
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - wait: 400ms
  - kill: s2
  - start: s2
