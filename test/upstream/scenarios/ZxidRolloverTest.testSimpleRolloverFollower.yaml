name: Confirmed writes survive a zxid rollover
about: >-
  Restates ZxidRolloverTest.testSimpleRolloverFollower in part. A low maxCounter stands in for moving the zxid, and the absence of
  the first failed write isn't checked.
preset: master
ensemble: { maxCounter: 15, snapCount: 7 }
clients:
  - { name: alice, servers: s1, timeout: 30s }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - workload: { clients: alice, do: create -e /a$n, rate: 100/s, for: 200ms }
  - wait: 5s
  - until: all serving
  - until: alice is connected
expect:
  - /a1 exists on all
  - same tree on all
  - alice has lost below 1
  - alice has errors above 0
  - trace: { note: left-role, why: counter-exhausted }
    times: 1+
