name: A write behind a reconfig waits for an old voter until the leader drops it
check: I-STUCK
seed: 74
timing: simple
mode: fine
ensemble: { servers: 1, observers: 1, reconfigEnabled: true, skipACL: true }
until: 20s
clients:
  - { name: c1, connectDelay: 10ms }
  - { name: c2, connectDelay: 10ms }
script:
  - add: { server: s3 }
  - add: { server: s4 }
  - until: c1 is connected
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 70ms
  - partition: [[s2]]
  - c1: reconfig -members
      "server.1=s1:2888:3888;2181,server.2=s2:2888:3888:observer;2181,server.3=s3:2888:3888:observer;2181,server.4=s4:2888:3888;2181"
    async: true
  - c2: create /a
    async: true
