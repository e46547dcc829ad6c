# yaml-language-server: $schema=../scenario.schema.json
name: Replacing a server
about: >
  A new server joins an ensemble of three while a client writes. At first it gets every transaction, but its acks don't count. One reconfiguration
  then makes it a voter and removes s1. While that change is in flight, every write needs a quorum of both the old and the new members, so no write is
  lost.
ensemble: { servers: 3, reconfigEnabled: true, skipACL: true }
clients:
  - name: alice
    servers: s3
  - name: bob
    servers: s3
script:
  - until: all serving
    within: 10s
  - bob: create /n 0
    expect: /n
  - add: s4
  - until: s4 serving
    within: 10s
  - check: s4 is FOLLOWING
  - say: Writes are in flight during the reconfiguration.
  - bob: set /n 1
    async: true
  - bob: set /n 2
    async: true
  - alice: reconfig -add server.4=s4:2888:3888;2181 -remove 1
    expect: ok
  - bob: set /n 3
    expect: ok
  - say: s1 is no longer a voter. It can be removed, and the ensemble still tolerates one failure.
  - remove: s1
  - kill: s2
  - bob: set /n 4
    expect: ok
    within: 20s
expect:
  - /n = 4 on s3, s4
  - trace: { note: committed, acks: "s3, s4" }
  - trace: { note: config-activated, at: s4, members: "s2, s3, s4" }
begin: /n = 0 on leader && bob is idle
