# yaml-language-server: $schema=../scenario.schema.json
name: Letting a wiped server vote
about: >
  Only s2 loses its disk. s1 and s3 keep theirs, and a confirmed write is still lost, because s2 votes before it has synchronized.
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - until: alice is connected
  - wait: 1s
  - say: s2 will lose its disk just after a write that only it and s3 have. The first time, it stays down until the others have moved on.
  - kill: s1
  - { alice: create /first soup, expect: ok }
  - kill: [s2, s3]
  - wipe: s2
  - start: [s1, s3]
  - until: leader elected
  - { alice: create /second tea, expect: ok }
  - start: s2
  - until: all serving
  - check: /first exists on all
  - say: /first survived. Three servers tolerate one failure, so you'd expect the same if s2 starts at once.
  - kill: s1
  - { alice: create /third cake, expect: ok }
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
beats:
  - say: >
      One lost disk should do no harm.
      Three servers tolerate one failure. So if s2 loses its disk, you'd expect to start it empty right away, and let it
      catch up from the others.
    draw: []
    show: s2
    until: 100ms
  - say: >
      The first time, s2 stays down.
      s1 misses Alice's write of /first. Then s2 and s3 crash, and s2 loses its disk. s1 and s3 restart without s2, and
      commit /second. /first survives, because s3 has it.
    show: [s2, s3]
    until: alice got ok from create /second && /second exists on s1
  - say: >
      This time, s2 has come back at once.
      It all happened again: only s2 and s3 had Alice's confirmed /third, both crashed, and s2 lost its disk. s1 and s2
      will elect a leader, and then s3 will return.
    show: [s1, s2]
    draw: [invariants]
    setup: { until: s1 is LOOKING && s2 is LOOKING && s3 is down && alice is connecting }
    ask: Will /third survive?
    answers:
      Yes, s3 still has it:
        when: /third exists on leader
        why: s1 and s2 form a quorum without it, and s3 has to adopt their history.
      No, it's lost:
        when: /third missing on all
        why: s1 never had it, and s2 forgot it, but together they're a quorum.
    until: all serving && I-LOSS violated
    after: >
      A confirmed write is gone.
      No server has /third anymore, because the empty s2 voted as if it had never acked it.
  - say: >
      The cure is to keep the wiped server down.
      Start it only once the others have committed a new write without it. Here's the first time again: s2 stays
      down while s1 and s3 commit /second, so /first survives.
    rewind: 1
    show: s2
    draw: []
    until: alice got ok from create /second && /second exists on s1
