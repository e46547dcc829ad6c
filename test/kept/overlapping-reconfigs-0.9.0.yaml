name: I-SPEC violated, fixed
about: >-
  Minimized from 7 to 4 faults and requests (originally "ov", seed 1). This scenario violates I-SPEC.
seed: 3
ensemble: { reconfigEnabled: true, skipACL: true }
mode: coarse
traceHash: 4cfc9d79a70a0a49
traceVersion: 0.9.0
clients:
  - { name: bob, servers: s3 }
script:
  - until: bob is connected
  - bob: reconfig -add server.2=s2:2888:3888;2181
    async: true
  - until: s3 noted reconfig-committed
  - bob: reconfig -add server.2=s2:2888:3888;2181
    async: true
  - until: s3 noted reconfig-committed
  - kill: s3
  - start: s3
expect:
  - violates: I-SPEC
