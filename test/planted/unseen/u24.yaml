title: Leader counts finished synchronizations as running, and then refuses every observer
area: observers
origin: slip
edits:
  - file: src/zookeeper/zab/learner-handler.ts
    old: 'endSync(own(ctx.parts, ctx.refs.leader), handler);'
    new: ''
scenario:
  ensemble: { observers: 1, forceSnapshotSync: true }
  script:
    - until: all serving
    - repeat: 10
      do:
        - kill: s4
        - start: s4
        - wait: 1s
  expect:
    - s4 serving
