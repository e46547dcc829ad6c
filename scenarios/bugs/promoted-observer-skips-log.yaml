# yaml-language-server: $schema=../scenario.schema.json
name: Promoted observer saves the epoch without its DIFF, losing committed writes
about: >
  The observer s4 is to replace s2, and every server crashes before that commits. The next leader completes the change with s4's ack. But s4 saves the new
  epoch without logging its DIFF, and drops the DIFF when it becomes a voter. It then wins an election without Alice's write. The fix is to log the DIFF first,
  as a follower does.
mutations: promoted-observer-skips-log
ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - alice: create /a
  - wait: 10ms
  - kill: s4
  - pause: s1
  - alice: create /b
  - alice: reconfig -remove 2 -add server.4=s4:2888:3888;2181
    async: true
  - wait: 100ms
  - kill: [s1, s2, s3]
  - start: [s2, s3, s4]
  - until: UPTODATE from s3 to s4 in flight
  - say: s4's ack has completed the reconfiguration, so it stops observing.
  - wait: 50ms
  - kill: [s2, s3]
  - start: s1
  - wait: 10s
expect:
  - violates: I-LOSS
