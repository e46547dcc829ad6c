name: An observer that's about to be promoted keeps voting for nobody
check: I-STUCK
seed: 1
mode: coarse
ensemble:
  servers: 1
  observers: 1
  tickTime: 500ms
  initLimit: 4
  maxNotificationInterval: 1s
  reconfigEnabled: true
  skipACL: true
until: 12.88s
clients:
  - c1
script:
  - wait: 1s
  - add: { server: s3 }
  - add: { server: s4 }
  - wait: 65ms
  - c1: reconfig -members "server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 3ms
  - power-loss: s1
  - kill: s4
  - start: s1
