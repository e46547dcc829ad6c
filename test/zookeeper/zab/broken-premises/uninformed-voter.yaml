name: A new voter establishes a leader before it knows that it votes
timing: simple
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s5, timeout: 40s }
  - { name: bob, servers: s5, timeout: 40s }
script:
  - until: all serving
  - add: s6
  - until: all serving
  - alice: create /a
  - bob: get /a
  # Only s5 learns that the reconfiguration has committed, and only s4 and s5 log /b.
  - { hold: { type: COMMITANDACTIVATE }, for: 200ms }
  - { hold: { type: ACK }, for: 100ms }
  - alice: reconfig -members server.1=s1:2888:3888;2181,server.4=s4:2888:3888;2181,server.6=s6:2888:3888;2181
    async: true
  - wait: 30ms
  - cut: [s5 > s1, s5 > s2, s5 > s3, s5 > s6]
  - bob: create /b
    async: true
  - wait: 100ms
  - kill: all
  - heal:
  # s6 elects s4 with both quorums, but its SYN is lost.
  - start: s1, s2, s4, s6
  - until: s6 noted elected
  - cut: s6 > s4
  - kill: s1, s2, s4
  # s4 learns the new configuration from s5. By that one, s6's old vote is enough.
  - start: s4, s5
  - until: s4 noted config-activated
  - wait: 20ms
  - kill: s5, s4
  - heal:
  - hold: { type: UPTODATE, to: s6 }
  - start: s4
  - until: s4 serving
  - kill: s4, s6
  - start: s1, s2, s3, s6
  - until: new leader
