name: I-LOSS violated, ack-before-fsync
about: >-
  Minimized from 6 to 4 faults and requests (originally "I-LOSS violation (ack-before-fsync, seed messages 1)"). This scenario violates
  I-LOSS.
seed: messages 1
mutations: ack-before-fsync
mode: fine
traceHash: b232ff93b5a259b1
traceVersion: 0.16.0
clients:
  - { name: c1, connectDelay: 20ms }
  - c2
script:
  - wait: 1.1s
  - c1: create /a
    async: true
  - wait: 1.9ms
  - power-loss: s2
  - kill: s3
  - start: s2
expect:
  - violates: I-LOSS
