name: A stalled tracker finishes its bucket after its server has become the leader again
seed: 1
timing: simple
mode: fine
ensemble: { servers: 1, observers: 1, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
clients:
  - { name: c1, timeout: 3s, connectDelay: 10ms }
  - { name: c2, timeout: 3s }
script:
  - add: { server: s3 }
  - add: { server: s4 }
  - wait: 1.1s
  - stall: { server: s1, thread: CommitProcessor }
  - c1: reconfig -members
      "server.1=s1:2888:3888:observer;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888:observer;2181"
    async: true
  - kill: s2
  - wait: 400ms
  - kill: s3
  - start: s3
  - wait: 1s
  - start: s2
  - partition: [[s3]]
  - wait: 2500.011ms
  - stall: { server: s4, thread: SessionTracker }
  - until: s2 serving
  - unstall: { server: s4, thread: SessionTracker }
  - until: c2 is connected
