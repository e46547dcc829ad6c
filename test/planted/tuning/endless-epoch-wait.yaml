title: Leader waits forever for ACKEPOCH, so it never rejoins the ensemble
area: discovery
origin: slip
edits:
  - file: src/zookeeper/zab/discovery.ts
    old: 'return startWait(ctx, waiter, EPOCH_ACKED);'
    new: 'return block(ctx, EPOCH_ACKED, null);'
scenario:
  script:
    - hold: { type: ACKEPOCH, to: s3, times: 2 }
    - until: ACKEPOCH from s2 to s3 in flight
    - isolate: s3
    - wait: 40s
    - break: s1 - s3
    - break: s2 - s3
    - calm: all
    - wait: 4min
  expect:
    - all serving
