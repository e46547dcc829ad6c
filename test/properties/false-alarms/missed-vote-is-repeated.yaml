name: A missed vote is repeated without a silence
about: >-
  s3 and s4 had roles when s5 sent its vote, so they missed it. They repeat their worse votes, and s5 answers with its own.
seed: 3
timing: simple
mode: coarse
ensemble:
  servers: 5
  tickTime: 200ms
  initLimit: 25
  syncLimit: 3
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
clients:
  - c1
script:
  - until: all serving
  - kill: s1
    at: 0s
  - start: s1
  - c1: reconfig -remove 2
    async: true
  - delay: { from: s4, to: s3, by: 1s }
  - wait: 4s
  - kill: s5
  - wait: 1.1s
  - start: s5
  - wait: 5s
  - calm: all
  - wait: 3.5s
  - until: all serving
