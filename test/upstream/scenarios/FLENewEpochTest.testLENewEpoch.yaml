name: A new server catches up with a later election round
about: >-
  Restates FLENewEpochTest.testLENewEpoch.
preset: master
ensemble: { tickTime: 1s, initLimit: 2, syncLimit: 2 }
start: none
script:
  - start: s2, s3
  - until: s2 is FOLLOWING
    within: 4s
  - stop: s3
  - until: s3 is down
  - until: s2 is LOOKING
  - start: s1
  - until: leader elected
    within: 10s
expect:
  - s1, s2 serving
