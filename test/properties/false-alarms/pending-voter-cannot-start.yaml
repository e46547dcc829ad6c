name: A pending configuration needs a voter whose disk is damaged
seed: 1
timing: simple
mode: coarse
ensemble: { reconfigEnabled: true, skipACL: true, tickTime: 200ms, maxNotificationInterval: 1s }
clients:
  - c1
  - { name: c2, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181"
    async: true
  - c2: reconfig -remove 3
    async: true
  - cut: s3 > s1
  - wait: 7s
  - kill: s1
  - tear-tail: { server: s1, file: snapshot.0 }
  - calm: all
  - wait: 10s
