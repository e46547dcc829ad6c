title: Listener waits forever for a silent peer's handshake, locking out other servers
area: election
origin: slip
edits:
  - file: src/zookeeper/zab/listener.ts
    old: 'deadline: ctx.now + ctx.config.tickUs * ctx.config.syncLimit'
    new: 'deadline: null'
scenario:
  ensemble: { servers: 5 }
  script:
    - until: all serving
    - kill: [s1, s2]
    - link: { from: s1, to: s5, latency: 100ms }
    - start: s1
    - until: INITIAL from s1 to s5 in flight
    - cut: s1 <> s5
    - wait: 1s
    - start: s2
    - wait: 40s
  expect:
    - s2 serving
