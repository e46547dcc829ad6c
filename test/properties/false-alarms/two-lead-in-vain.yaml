name: Two servers lead in vain while members change
about: >-
  Every server is in an election when the faults end. Late messages divide the votes among s9 and s5, and both wait for a majority until their
  timeout. The next round has a leader.
seed: 60011395
timing: simple
mode: coarse
ensemble:
  servers: 5
  tickTime: 200ms
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
until: 40s
clients:
  - { name: c1, connectDelay: 100ms }
  - c2
script:
  - wait: 3s
  - delay: { from: s3, to: s5, by: 1s }
  - c1: reconfig -remove 2
    async: true
  - wait: 1s
  - c2: reconfig -add "server.4=s4:2888:3888:observer;2181"
    async: true
  - add: { server: s8 }
  - add: { server: s9 }
  - wait: 2s
  - c1: reconfig -add "server.9=s9:2888:3888;2181"
    async: true
  - wait: 400ms
  - partition: [[s3, s5, s8]]
  - wait: 1.3s
  - calm: all
