name: A server answers a client that has left it
about: >-
  s1 freezes with c1's call. c1 goes on at s3, writes and syncs. When s1 wakes up, it answers the old call to a connection that is gone.
check: [I-REF]
seed: 5
timing: simple
mode: fine
clients:
  - { name: c1, timeout: 1200ms }
script:
  - until: all serving
  - move: { client: c1, to: s1 }
    at: 0s
    async: true
  - wait: 4s
  - pause: s1
  - c1: stat /b
    async: true
  - wait: 2s
  - c1: create /a
    async: true
  - wait: 1s
  - c1: sync /b
    async: true
  - wait: 10.7s
  - resume: s1
