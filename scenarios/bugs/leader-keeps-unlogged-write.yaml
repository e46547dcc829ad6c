# yaml-language-server: $schema=../scenario.schema.json
name: Deposed leader keeps a write it never logged, leaving a gap
about: >
  s3 proposes a write, and its thread stalls before passing it to the log. The followers' acks commit the write, and s3 applies it. s3 is then deposed and
  rejoins with the zxid in its memory, so nobody sends it that write, and its next restart would lose it. The fix is to reload a database that's ahead of the log.
mutations: leader-keeps-unlogged-write
mode: fine
clients:
  - { name: alice, servers: s1, timeout: 40s }
script:
  - until: all serving
  - alice: create /a
  - wait: 10ms
  - { alice: create /b, async: true }
  - until: s3 noted broadcast
  - stall: { server: s3, thread: PrepRequestProcessor }
  - say: s3 has proposed the write, but hasn't passed it to its own log.
  - wait: 100ms
  - isolate: s3
  - wait: 15s
  - calm: all
  - until: all serving
  - until: alice is connected
  - alice: create /later
expect:
  - violates: I-LOG
