name: I-SYNC violation (fixed, seed syncs 1)
seed: syncs 1
mode: fine
timing: simple
ensemble:
  servers: 3
  tickTime: 200ms
  initLimit: 25
  syncLimit: 15
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 500ms
  containerMaxNeverUsedInterval: 2s
network: { retransmit: 50ms }
clients:
  - { name: c1, timeout: 4s, connectDelay: 100ms }
  - { name: c2, timeout: 4s, connectDelay: 100ms }
until: 2749.959ms
script:
  - c1: create /a 0
    async: true
    at: 1257.117ms
  - move: { client: c1, to: s3 }
    async: true
    at: 1260.754ms
  - partition: [ [ s3, c1 ] ]
    at: 1261.912ms
  - kill: s1
    at: 1261.912ms
  - kill: s2
    at: 1261.912ms
  - start: s1
    at: 1261.912ms
  - start: s2
    at: 1261.912ms
  - c2: set /a o179626
    async: true
    at: 2741.337ms
  - c1: sync /a
    async: true
    at: 2747.62ms
  - c1: get /a
    async: true
    at: 2748.215ms
expect:
  - violates: I-SYNC
traceHash: bbaa5cb4dab76c46
traceVersion: 0.18.0
