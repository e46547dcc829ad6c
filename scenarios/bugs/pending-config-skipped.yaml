# yaml-language-server: $schema=../scenario.schema.json
name: Synchronizing follower skips a configuration, causing two leaders
about: >
  Alice replaces s1 and s2 with s4 and s5 while s2 is synchronizing, and then proposes to go back. s2 hasn't activated the first change when it hears
  of the second, which overwrites it. After a crash, s1 and s2 elect a leader without asking s4 and s5, which have their own. The fix is to leave the
  leader, and learn the missing configuration in an election.
mutations: pending-config-skipped
ensemble: { reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - add: [s4, s5]
  - until: all serving
  - alice: create /a
  - hold: { type: PROPOSAL, to: s1 }
  # s2 acks the first change, which commits while s2 is reconnecting.
  - hold: { type: ACK, from: s4 }
  - hold: { type: ACK, from: s5 }
  - alice: reconfig -members server.3=s3:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
    async: true
  - wait: 50ms
  - hold: { type: ACKEPOCH, from: s2 }
  - break: [s2, s3]
  - until: s2 is SYNCHRONIZATION
  - release: { type: ACK, from: s4 }
  - wait: 50ms
  - cut: [s3 > s4, s3 > s5]
  # s2 gets no UPTODATE until s3 has its ack.
  - hold: { type: ACK, from: s2 }
  - release: { type: ACKEPOCH, from: s2 }
  - wait: 50ms
  - alice: reconfig -members server.1=s1:2888:3888;2181,server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181
    async: true
  - wait: 50ms
  - kill: s1, s2, s3
  - partition: [[s1, s2]]
  - start: s1, s2
  - wait: 15s
expect:
  - violates: I-CFG
