name: A former leader proposes a configuration after it has counted its votes
about: >
  s3's PrepRequestProcessor stalls with a reconfig, and outlives its term. It resumes while s3 has a quorum and only waits for a better vote. As in
  ZooKeeper, s3 doesn't count again, so it wins without a quorum of the proposed voters.
mutations: late-reconfig
check: [I-SPEC, I-RULE, I-CAUSE]
seed: 13003601
timing: simple
mode: fine
ensemble:
  servers: 3
  observers: 1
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
  snapCount: 2
network: { retransmit: 50ms }
clients:
  - { name: c1, timeout: 10s, connectDelay: 10ms }
  - { name: c2, timeout: 10s, connectDelay: 10ms }
until: 30s
script:
  - c1: addWatch -m PERSISTENT_RECURSIVE /
    async: true
    at: 1038.925ms
  - c2: reconfig -members "server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.4=s4:2888:3888;2181"
    async: true
    at: 1039.53ms
  - stall: { server: s3, thread: PrepRequestProcessor, key: 0 }
    at: 1040.583ms
  - c1: create /a
    async: true
    at: 1040.585ms
  - kill: s2
    at: 1041.22ms
  - kill: s1
    at: 1043.736ms
  - kill: s4
    at: 1043.736ms
  - start: s1
    at: 1043.736ms
  - start: s2
    at: 1043.736ms
  - start: s4
    at: 1043.736ms
  - kill: s1
    at: 1371.291ms
  - kill: s2
    at: 1371.291ms
  - kill: s4
    at: 1371.291ms
  - start: s1
    at: 1371.291ms
  - start: s2
    at: 1371.291ms
  - start: s4
    at: 1371.291ms
  - unstall: { server: s3, thread: PrepRequestProcessor }
    at: 1397.148ms
  - calm: all
    at: 2s
