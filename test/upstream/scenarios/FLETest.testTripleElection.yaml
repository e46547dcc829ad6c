name: Seven servers elect again when two winners die
about: >-
  Restates FLETest.testTripleElection.
preset: master
ensemble: { servers: 7, tickTime: 1s, initLimit: 2, syncLimit: 2 }
script:
  - until: s7 is LEADING
  - kill: s7
  - until: s6 is LEADING
  - kill: s6
  - until: leader elected
expect:
  - 1 of all are LEADING
  - leader serving
