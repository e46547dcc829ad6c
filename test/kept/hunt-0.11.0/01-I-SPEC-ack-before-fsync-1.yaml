name: I-SPEC violation (ack-before-fsync, seed messages 1)
seed: messages 1
mutations: [ ack-before-fsync ]
mode: fine
ensemble:
  servers: 3
  observers: 0
  tickTime: 200ms
  initLimit: 25
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 1s
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 500ms
  containerMaxNeverUsedInterval: 2s
  preAllocSize: 0
network: { retransmit: 50ms }
clients:
  - { name: c1, timeout: 4s, connectDelay: 20ms }
  - { name: c2, timeout: 4s, connectDelay: 20ms }
until: 1041.472ms
script: []
expect:
  - violates: I-SPEC
traceHash: 6da02b3cef1cf6db
traceVersion: 0.11.0
