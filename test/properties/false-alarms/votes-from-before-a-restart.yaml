name: A starting server doesn't answer for the votes that its previous process received
check: I-RULE
seed: 145
timing: simple
mode: fine
ensemble: { observers: 1, reconfigEnabled: true, skipACL: true }
clients:
  - c1
script:
  - until: c1 is connected
  - c1: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
  - wait: 500ms
  - kill: s4, s1
  - start: s4
  - wait: 796ms
  - kill: s4
  - start: s4
  - wait: 1ms
  - c1: create /a
    async: true
