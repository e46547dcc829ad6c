name: Seven servers elect again when the first winner dies
about: >-
  Restates FLETest.testDoubleElection.
preset: master
ensemble: { servers: 7, tickTime: 1s, initLimit: 2, syncLimit: 2 }
script:
  - until: s7 is LEADING
  - kill: s7
  - until: leader elected
expect:
  - 1 of all are LEADING
  - leader serving
