name: A deposed leader doesn't know a session from the next epoch
check: I-CAUSE
seed: 2
timing: simple
mode: coarse
ensemble: { tickTime: 200ms }
clients:
  - { name: c1, timeout: 1200ms }
script:
  - until: all serving
  - pause: s3
    at: 0s
  - wait: 3s
  - move: { client: c1, to: s3 }
    async: true
  - resume: s3
