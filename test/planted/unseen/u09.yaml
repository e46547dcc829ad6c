title: Server acks a write after its fsync fails, losing committed writes
area: log and snapshot
origin: other-system
source: https://github.com/cockroachdb/cockroach/pull/37102
edits:
  - file: src/zookeeper/zab/sync-request-processor.ts
    old: 'onAppendFailed(ctx, effect);'
    new: |-
      if (effect.type === 'fsync') return goOn(ctx, instance);
      onAppendFailed(ctx, effect);
scenario:
  clients: [{ name: alice, servers: s3 }]
  script:
    - until: all serving
    - alice: create /a
    - kill: s2
    - disk: { server: s1, fail: fsync }
    - alice: create /b
      async: true
    - wait: 100ms
    - power-loss: s1
    - power-loss: s3
    - start: [s1, s2]
    - wait: 5s
