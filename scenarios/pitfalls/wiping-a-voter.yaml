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
      Only s2 and s3 have Alice's last write.
      s1 was down when she created /third. Two of three servers are a quorum, so the write committed, and she got a
      confirmation.
    show: [s2, s3]
    setup: [{ until: /second exists on s2 }, { until: s1 is down }]
    until: alice got ok from create
  - say: >
      s2 has come back empty.
      s2 and s3 crashed, and s2 lost its disk. We've started s1 and s2, which will elect a leader. Then s3 will return,
      with /third on its disk.
    show: [s1, s2]
    draw: [invariants]
    setup: { until: s1 is LOOKING && s2 is LOOKING }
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
      Start it only once the others have committed a new write without it. We start over, and s2 loses its disk just
      after /first. It stays down while s1 and s3 commit /second, so /first survives.
    rewind: 1
    show: s2
    draw: []
    until: alice got ok from create /second && /second exists on s1
