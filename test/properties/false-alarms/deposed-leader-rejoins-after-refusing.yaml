name: A deposed leader rejoins before its refusal of a new session arrives
check: I-CAUSE
seed: 2
timing: simple
mode: coarse
ensemble: { tickTime: 200ms }
clients:
  - { name: c1, timeout: 4000ms, start: false, shuffle: false, servers: 's2, s3' }
script:
  - until: all serving
  - pause: s3
    at: 0s
  - wait: 3s
  - start: c1
  - until: c1 is connected
  - link: { from: s3, to: c1, latency: 150ms }
  - move: { client: c1, to: s3 }
    async: true
  - wait: 200ms
  - resume: s3
  - wait: 2s
