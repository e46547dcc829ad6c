# yaml-language-server: $schema=../scenario.schema.json
name: Replacing three of five servers
about: >
  An operator replaces three of five servers, one at a time, while a client writes. The leader is one of the three, and one of the remaining servers
  crashes partway through. In the end, every member has every write that succeeded.
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients:
  - name: operator
    servers: s1, s2
  - name: alice
    servers: s1, s2
script:
  - until: all serving
    within: 10s
  - until: alice is connected
    within: 10s
  - alice: create /n 0
    expect: /n
  - say: A new server joins, synchronizes, and replaces an old one in a single reconfiguration.
  - add: s6
  - until: s6 serving
    within: 10s
  - alice: set /n 1
    async: true
  - operator: reconfig -add server.6=s6:2888:3888;2181 -remove 3
    expect: ok
  - remove: s3
  - alice: set /n 2
    expect: ok
  - add: s7
  - until: s7 serving
    within: 10s
  - say: One of the remaining servers crashes during a reconfiguration.
  - alice: set /n 3
    async: true
  - operator: reconfig -add server.7=s7:2888:3888;2181 -remove 4
    async: true
  - kill: s6
  - until: s7 noted config-activated
    within: 20s
  - start: s6
  - remove: s4
  - until: s6 serving
    within: 20s
  - alice: set /n 4
    expect: ok
  - say: The leader is the last to go. It names its successor, so no election is needed.
  - add: s8
  - until: s8 serving
    within: 20s
  - alice: set /n 5
    expect: ok
  - operator: reconfig -add server.8=s8:2888:3888;2181 -remove 5
    async: true
  - until: s8 noted config-activated
    within: 20s
  - say: The old leader keeps running until another server leads. Otherwise, a follower that hadn't heard about the change would wait for a server that's gone.
  - until: leader is not s5
    within: 30s
  - until: s1, s2, s6, s7, s8 serving
    within: 30s
  - remove: s5
  - until: alice is connected
    within: 30s
  - alice: set /n 6
    expect: ok
    within: 30s
expect:
  - /n = 6 on s1, s2, s6, s7, s8
  - holds: [I-CFG, I-LOSS]
  - trace: { note: config-activated, members: "s1, s2, s6, s7, s8" }
    times: 5+
begin: /n = 0 on leader && alice is idle
