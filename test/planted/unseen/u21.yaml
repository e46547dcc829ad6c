title: Leader accepts a second reconfiguration while one is pending, undoing the first
area: reconfiguration
origin: other-system
source: https://github.com/RedisLabs/redisraft/pull/20
edits:
  - file: src/zookeeper/server/processors/prep-reconfig.ts
    old: "if (nextConfig(ctx) !== null) return 'RECONFIGINPROGRESS';"
    new: ''
scenario:
  ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
  clients: [{ name: alice, servers: s5 }, { name: bob, servers: s5 }]
  script:
    - until: all serving
    - alice: create /a
    - bob: get /a
    - delay: { type: PROPOSAL, by: 500ms, times: 4 }
    - alice: reconfig -remove 1
      async: true
    - wait: 100ms
    - bob: reconfig -remove 2
      expect: RECONFIGINPROGRESS
