name: A deposed leader doesn't know a session from the next epoch
check: I-CAUSE
seed: 2
mode: coarse
ensemble: { tickTime: 200ms }
clients:
  - { name: c1, timeout: 1200ms }
script:
  - until: all serving
  - pause: s3
  - wait: 3s
  - move: { client: c1, to: s3 }
    async: true
  - resume: s3
