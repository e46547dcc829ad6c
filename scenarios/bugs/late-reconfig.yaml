# yaml-language-server: $schema=../scenario.schema.json
name: Former leader overwrites a pending configuration, losing committed writes
about: >
  s3's PrepRequestProcessor stalls just before it proposes Alice's reconfiguration, and outlives its term. s3 follows s2, and acks Bob's
  reconfiguration. The old thread then resumes, and replaces that pending configuration with Alice's. s1 and s3 now elect a leader without the new
  voters, which have committed Bob's write. The fix is to propose no reconfiguration after stepping down.
mutations: late-reconfig
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s2, timeout: 40s, start: false }
script:
  - until: all serving
  - alice: create /a
  - alice: reconfig -remove 2
    async: true
  - until: s3 noted request-prepared
  - stall: { server: s3, thread: PrepRequestProcessor, onlyLiving: true }
  - isolate: s3
  - until: s2 is leader
  - heal:
  - until: s3 is FOLLOWING
  - add: [s4, s5]
  - until: all serving
  - start: bob
  - bob: create /b
  - hold: { type: PROPOSAL, to: s1 }
  - hold: { type: COMMITANDACTIVATE, to: s3 }
  - bob: reconfig -members server.2=s2:2888:3888;2181,server.4=s4:2888:3888;2181,server.5=s5:2888:3888;2181
  - unstall: { server: s3, thread: PrepRequestProcessor }
  - wait: 50ms
  - partition: [[s1, s3, alice]]
  - bob: create /confirmed
  - wait: 15s
expect:
  - violates: I-LOSS
