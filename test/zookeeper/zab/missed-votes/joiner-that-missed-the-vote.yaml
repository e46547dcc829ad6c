name: A joining server keeps voting for nobody
check: I-STUCK
seed: 5
mode: coarse
ensemble:
  servers: 1
  tickTime: 500ms
  initLimit: 4
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
  standaloneEnabled: false
until: 13.526s
clients:
  - { name: c1, connectDelay: 10ms }
  - c2
script:
  - add: { server: s2 }
  - add: { server: s3 }
  - wait: 1.1s
  - add: { server: s4 }
  - wait: 18ms
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 2ms
  - kill: s1, s2, s4
  - wait: 1s
  - start: s1, s4
