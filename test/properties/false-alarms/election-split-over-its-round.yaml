name: Four voters split over the round of their election
about: >-
  s2, s3 and s4 agree on s4 in round 1. Then s1 draws s3 into round 2, and the other two drop that news during their finalizeWait. s4 leads
  with one follower until its initLimit has passed. The next election succeeds.
seed: 4
timing: simple
mode: coarse
ensemble:
  servers: 4
  tickTime: 200ms
  initLimit: 25
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
clients:
  - c1
script:
  - partition: [[s1, s2, s3]]
  - wait: 1s
  - heal: all
  - c1: reconfig -add "server.1=s1:2888:3888;2181" -remove 5
    async: true
  - until: all serving
  - partition: [[s1]]
  - wait: 8s
  - heal: all
  - until: all serving
  - kill: s4
  - partition: [[s1]]
  - start: s4
  - wait: 60ms
  - partition: [[s3]]
  - wait: 1.2s
  - calm: all
  - wait: 4s
  - until: all serving
