name: Two voters need each other
about: >
  s1 follows s2 before s2 knows that it leads, and gives up. s2 waits for it until initLimit has passed: with two voters there is no other majority.
seed: 1
timing: simple
mode: coarse
ensemble:
  tickTime: 200ms
  initLimit: 25
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
network: { retransmit: 50ms }
until: 12.746s
clients:
  - { name: c1, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: reconfig -add "server.3=s3:2888:3888:observer;2181"
    async: true
  - kill: s1
  - wait: 6s
  - start: s1
  - until: all serving
  - partition: [[s1]]
  - wait: 1s
  - kill: s2
  - start: s2
  - wait: 100ms
  - calm: all
