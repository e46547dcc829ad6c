name: A demoted leader returns as an observer, two configurations behind
check: I-CAUSE
seed: 5
timing: simple
mode: fine
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - c1
script:
  - add: { server: s4 }
  - until: c1 is connected
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888:observer;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 100ms
  - open: c1
    async: true
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 100ms
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888:observer;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 5s
