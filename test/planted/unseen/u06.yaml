title: Server keeps a half-open election connection, so a rebooted peer can't rejoin
area: election
origin: slip
edits:
  - file: src/zookeeper/zab/listener.ts
    old: 'if (generation !== null) finishWorker(ctx, sid, generation);'
    new: ''
scenario:
  script:
    - until: all serving
    - power-loss: s1
    - start: s1
    - wait: 40s
  expect:
    - s1 serving
