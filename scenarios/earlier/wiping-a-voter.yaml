# yaml-language-server: $schema=../scenario.schema.json
name: Letting a wiped server vote
about: >
  Only s2 loses its disk. s1 and s3 keep theirs, and a confirmed write is still lost, because s2 votes before it has synchronized.
timing: simple
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - until: alice is connected
  - wait: 1s
  - say: s2 will lose its disk just after a write that only it and s3 have. The first time, it stays down until the others have moved on.
  - kill: s1
  - { alice: create /first, expect: ok }
  - kill: [s2, s3]
  - wipe: s2
  - start: [s1, s3]
  - until: leader elected
  - { alice: create /second, expect: ok }
  - start: s2
  - until: all serving
  - check: /first exists on all
  - say: /first survived. Three servers tolerate one failure, so you'd expect the same if s2 starts at once.
  - kill: s1
  - { alice: create /third, expect: ok }
  - kill: [s2, s3]
  - wipe: s2
  - start: [s1, s2]
  - until: leader elected
  - start: s3
  - until: all serving
  - say: >-
      s1 never had /third, and s2 forgot it, but they formed a quorum. Keep a wiped server down until the others have committed a new write
      without it.
expect:
  - /third missing on all
  - violates: I-LOSS
begin: alice is connected
