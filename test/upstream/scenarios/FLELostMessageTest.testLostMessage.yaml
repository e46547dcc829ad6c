name: An election ends although a vote never arrived
about: >-
  Restates FLELostMessageTest.testLostMessage in part. A dropped vote stands in for the forged ones.
preset: master
ensemble: { tickTime: 1s, initLimit: 2, syncLimit: 2 }
start: none
script:
  - start: s2
  - wait: 100ms
  - drop: { type: NOTIFICATION, from: s2, to: s1 }
  - start: s1
  - until: s2 is LEADING
    within: 5s
