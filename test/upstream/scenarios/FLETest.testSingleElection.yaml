name: Seven servers elect a leader
about: >-
  Restates FLETest.testSingleElection.
preset: master
ensemble: { servers: 7, tickTime: 1s, initLimit: 2, syncLimit: 2 }
script:
  - until: leader elected
expect:
  - 1 of all are LEADING
  - leader serving
