name: A server that restarts right after an election finishes another
about: >-
  Restates FLERestartTest.testLERestart.
preset: master
ensemble: { tickTime: 1s, initLimit: 2, syncLimit: 2 }
script:
  - until: s1 is FOLLOWING
  - stop: s1
  - until: s1 is down
  - start: s1
  - until: s1 is FOLLOWING
    within: 10s
expect:
  - 1 of all are LEADING
