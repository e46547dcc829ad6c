name: A tracker finishes its bucket after its leader has stopped
about: >-
  Three sessions expire in one tick. The close of the first takes the last zxid of the epoch, so the leader gives up. Its tracker still expires the
  other two, without any effect.
seed: episodes 90080211
timing: simple
mode: fine
ensemble: { tickTime: 200ms, maxCounter: 9 }
clients:
  - { name: c1, connectDelay: 100ms }
  - { name: c2, timeout: 1200ms }
  - { name: c3, timeout: 1200ms, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: multi { create /lock; create /election; create /queue; create /barrier; create /guarded }
    async: true
  - kill: s1
  - wait: 100ms
  - kill: s2
  - start: s1
  - until: s1 serving
  - kill: s1
  - start: s1
  - until: s1 serving
  - kill: s3
  - c3: lock /lock
    async: true
  - start: s2
  - wait: 1.8s
  - c3: unlock /lock
    async: true
  - c2: offer /queue
    async: true
  - wait: 5ms
  - kill: s1
  - start: s3
  - until: leader elected
  - kill: s3
  - open: c1
    async: true
  - wait: 1s
  - start: s1
  - wait: 800ms
  - kill: s2
  - start: s3
  - c1: take /queue
    async: true
  - c1: take /queue
    async: true
  - c1: elect /election
    async: true
  - wait: 400ms
  - kill: s3
  - start: s2, s3
  - wait: 1s
  - kill: c1, c2, c3
  - start: c1, c2, c3
  - c2: create /a
    async: true
  - c2: set -n /a
    async: true
