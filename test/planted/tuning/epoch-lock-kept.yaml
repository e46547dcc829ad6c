title: LearnerHandler keeps its lock after a failed write, so no leader is established again
area: discovery
origin: slip
edits:
  - file: src/zookeeper/zab/learner-handler.ts
    old: "else if (input.type === 'failed') onEpochWriteFailed(ctx);"
    new: "else if (input.type === 'failed') void 0;"
scenario:
  script:
    - until: all serving
    - hold: { type: FOLLOWERINFO, to: s2 }
    - kill: s3
    - until: s2 is LEADING
    - wait: 300ms
    - disk: { server: s2, fail: fsync }
    - release: { type: FOLLOWERINFO, to: s2 }
    - wait: 1s
    - calm: all
    - wait: 4min
  expect:
    - all serving
