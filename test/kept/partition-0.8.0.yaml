name: A short partition
timing: realistic
clients:
  - { name: app, servers: s3, timeout: 20s }
script:
  - until: all serving
  - app: create /k
  - isolate: [ s3, app ]
    for: 4s
  - app: set /k x
  - power-loss: all
  - start: all
  - wait: 5s
until: 5446.503ms
clicks: []
expect:
  - violates: I-BOOT
mutations: first-snapshot-not-fsynced
traceHash: 189bfde27dc856d2
traceVersion: 0.8.0
