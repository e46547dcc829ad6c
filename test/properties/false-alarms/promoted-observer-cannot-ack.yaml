name: Writes wait for a dead voter while an observer is being promoted
about: >
  The leader accepts the reconfiguration before it notices that s2 is gone. The new voters then need s2, because an observer acks nothing. The
  leader still counts that observer toward its quorum, so it keeps leading, and Alice keeps timing out until s2 returns.
timing: simple
ensemble:
  { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true, tickTime: 200ms, initLimit: 25, syncLimit: 3 }
check: [I-CAUSE, I-STUCK, I-RULE, I-LIVE]
clients:
  - { name: alice, servers: s3, timeout: 4s }
script:
  - until: all serving
  - until: alice is connected
  - cut: s2 <> s3
  - kill: s2
  - alice: reconfig -add server.4=s4:2888:3888:participant;2181
    async: true
  - wait: 100ms
  - heal: all
  - wait: 30s
  - calm: all
  - wait: 20s
