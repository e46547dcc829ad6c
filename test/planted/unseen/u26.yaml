title: Server acks a full batch without fsyncing it, losing committed writes
area: log and snapshot
origin: slip
edits:
  - file: src/zookeeper/zab/sync-request-processor.ts
    old: "case 'flush':"
    new: |-
      case 'flush':
        return runFlush(ctx, instance, 1);
scenario:
  ensemble: { maxBatchSize: 1 }
  clients: [alice]
  script:
    - until: all serving
    - alice: create /a
    - power-loss: all
    - start: all
    - until: all serving
  expect:
    - /a exists on all
