name: An observer doesn't keep a leader in office
about: >-
  Restates ObserverLETest.testLEWithObserver.
preset: master
ensemble: { servers: 3, observers: 2 }
script:
  - until: all serving
  - check: leader is s3
  - stop: s5
  - until: s5 is down
  - stop: s1, s2
  - until: s1, s2 are down
  - until: s3 is LOOKING
    within: 30s
