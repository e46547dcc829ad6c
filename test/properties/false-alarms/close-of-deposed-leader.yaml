name: A deposed leader applies a close that was never committed
about: >-
  s3 has logged the end of c1's session when it is paused, and the others go on without it. It wakes, finds no quorum, and applies what its log
  has beyond its database, the end of the session too.
seed: 3
timing: simple
mode: coarse
ensemble: { tickTime: 200ms }
clients:
  - c1
  - { name: c2, timeout: 1200ms, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: multi { create /lock; create /election; create /queue; create /barrier; create /guarded }
    async: true
  - c1: enter /barrier 2
    async: true
  - c1: close
    async: true
  - pause: s3
  - wait: 2s
  - resume: s3
