name: A former leader's statistics don't include its proposals
check: I-WORK
seed: 1
timing: simple
mode: coarse
ensemble: { tickTime: 200ms, syncLimit: 3, localSessionsEnabled: true }
clients:
  - c1
script:
  - until: c1 is connected
  - c1: create /a
    async: true
  - wait: 1s
  - partition: [[s3]]
  - wait: 1s
  - heal: all
  - wait: 2s
  - open: c1
    async: true
  - wait: 4s
