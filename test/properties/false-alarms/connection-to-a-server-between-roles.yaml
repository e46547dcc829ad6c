name: A client connects to a server that's about to change its role
about: >
  s1 stops following when a reconfiguration makes it an observer. It accepts one more connection before it has shut down, and then closes it.
seed: steady 730001415
timing: simple
mode: coarse
ensemble: { reconfigEnabled: true, skipACL: true, localSessionsEnabled: true }
check: [I-CAUSE]
clients:
  - { name: c2, shuffle: false }
script:
  - until: c2 is connected
  - c2: create /a
    async: true
  - c2: reconfig -members "server.1=s1:2888:3888:observer;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181"
    async: true
  - wait: 20ms
  - open: c2
    async: true
  - wait: 1s
