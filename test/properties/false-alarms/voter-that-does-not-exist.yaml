name: A reconfiguration whose only voter doesn't exist is refused
about: No fault is needed for NEWCONFIGNOQUORUM, because s2 was never started.
timing: simple
ensemble: { servers: 1, reconfigEnabled: true, standaloneEnabled: false, skipACL: true }
check: I-CAUSE
clients:
  - c1
script:
  - until: all serving
  - c1: reconfig -members "server.1=s1:2888:3888:observer;2181,server.2=s2:2888:3888;2181"
    expect: NEWCONFIGNOQUORUM
