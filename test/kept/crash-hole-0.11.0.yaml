name: I-CAUSE violated, fixed
about: >-
  Minimized from 130 to 39 faults and requests (originally "I-CAUSE violation (fixed, seed episodes 8294)"). This scenario violates I-CAUSE.
seed: 3
mode: fine
ensemble: { servers: 5, tickTime: 200ms, snapCount: 2, preAllocSize: 0 }
traceHash: 47b863e28c524e5b
traceVersion: 0.11.0
clients:
  - { name: c1, connectDelay: 100ms }
  - { name: c3, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: set -n /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - open: c3
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c3: create /a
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
  - c3: create /a
    async: true
  - c3: set -n /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - wait: 20ms
  - stall: { server: s2, thread: SyncThread, for: 49ms }
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c3: create /a
    async: true
  - wait: 28ms
  - open: c3
    async: true
  - c1: create /a
    async: true
  - wait: 10ms
  - c1: create /a
    async: true
  - stall: { server: s1, thread: QuorumPeer, for: 19ms }
  - c1: create /a
    async: true
  - wait: 20ms
  - c3: create /a
    async: true
  - kill: s2, s1, s3
  - start: s1
  - until: s1 serving
  - kill: s4, s5
  - start: s2, s3
expect:
  - violates: I-CAUSE
