name: A leader waits for its monitor before it steps down
about: >
  A LearnerHandler stalls while it writes a new configuration's file, and the others elect a new leader. The old one can neither drop its followers
  nor step down until the file is written, so the handler never commits after its server has joined the next epoch.
check: [I-SPEC, I-TIME, I-RULE, I-CAUSE]
seed: 9003475
timing: simple
mode: fine
ensemble:
  servers: 3
  observers: 0
  tickTime: 500ms
  initLimit: 4
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 300ms
  containerMaxNeverUsedInterval: 2s
  preAllocSize: 0
  reconfigEnabled: true
  skipACL: true
  standaloneEnabled: false
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
network: { retransmit: 50ms }
clients:
  - { name: c1, timeout: 3s, connectDelay: 10ms }
  - { name: c2, timeout: 3s, connectDelay: 10ms }
until: 8s
script:
  - add: { server: s4, id: 4 }
    at: 1022.308ms
  - add: { server: s5, id: 5 }
    at: 1072.273ms
  - c1: addWatch -m PERSISTENT_RECURSIVE /
    async: true
    at: 1102.308ms
  - c2: reconfig -members
      "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181"
    async: true
    at: 1102.887ms
  - c2: create -s /a v10
    async: true
    at: 1103.151ms
  - stall: { server: s3, thread: LearnerHandler }
    at: 1118.322ms
  - kill: s5
    at: 2824.711ms
  - kill: s2
    at: 2837.646ms
  - kill: s4
    at: 2837.646ms
  - start: s5
    at: 2837.646ms
  - start: s2
    at: 3160.13ms
  - start: s4
    at: 3479.528ms
  - unstall: { server: s3, thread: LearnerHandler }
    at: 3846.398ms
