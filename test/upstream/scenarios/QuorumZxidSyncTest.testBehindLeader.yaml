name: A server doesn't join a wiped ensemble whose epoch is lower
about: >-
  Restates QuorumZxidSyncTest.testBehindLeader in part. It leaves out the writes. The wiped servers use epoch 1 a second time, which
  Zablab reports as I-LEAD.
preset: master
ensemble: { servers: 5 }
script:
  - until: all serving
  - repeat: 2
    do:
      - stop: all
      - until: all are down
      - start: all
      - until: all serving
  - stop: all
  - until: all are down
  - wipe: s1, s2, s3, s4
  - start: s1, s2, s3, s4
  - until: s1 serving
    within: 10s
  - network: { latency: 50ms }
  - start: s5
  - wait: 10s
expect:
  - s5 not serving
  - violates: I-LEAD
