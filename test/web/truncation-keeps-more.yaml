name: I-LOSS violated, keep@1cf58c00
about: >-
  Minimized from 38 to 10 faults and requests (originally "I-LOSS violation (keep@1cf58c00, seed themes 13)"). This scenario violates I-LOSS.
seed: 2
mutations: keep@1cf58c00
mode: coarse
traceHash: 5a06842e85e97500
traceVersion: 0.7.0
clients:
  - c1
  - { name: c2, connectDelay: 100ms }
  - c3
script:
  - wait: 2s
  - c2: create /a
    async: true
  - kill: s1
  - wait: 1ms
  - kill: s2, s3
  - start: s1, s2
  - until: leader elected
  - kill: s1
  - start: s3
  - until: s2 is SYNCHRONIZATION
  - kill: s2
  - start: s1
  - until: leader elected
  - kill: s3
  - start: s2
expect:
  - violates: I-LOSS
  - violates: I-CODE
code: { keep@1cf58c00: "export const truncationKeeps = (n) => n + 1;\n" }
