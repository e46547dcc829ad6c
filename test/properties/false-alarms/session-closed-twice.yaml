name: A session is closed twice
about: >
  The session expires, and its client's own close is committed after that. A server that has applied only the first close no longer has the
  session.
seed: generated 915002361
timing: simple
mode: coarse
ensemble: { tickTime: 200ms, syncLimit: 8, fsync: 173us..519us }
clients:
  - { name: c3, timeout: 724ms }
script:
  - kill: s3
  - wait: 2s
  - start: s3
  - until: all serving
  - open: c3
    async: true
  - wait: 1.4s
  - break: { between: [s2, s1], port: quorum }
  - pause: s2
  - wait: 500ms
  - c3: create /a
    async: true
  - c3: close
    async: true
  - wait: 500ms
  - resume: s2
