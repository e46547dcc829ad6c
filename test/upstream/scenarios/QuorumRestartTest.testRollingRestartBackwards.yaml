name: Every server rejoins in a rolling restart in descending order
about: >-
  Restates QuorumRestartTest.testRollingRestartBackwards.
preset: master
ensemble: { syncLimit: 2 }
script:
  - until: all serving
  - stop: s3
  - until: s3 is down
  - start: s3
  - until: all serving
    within: 30s
  - stop: s2
  - until: s2 is down
  - start: s2
  - until: all serving
    within: 30s
  - stop: s1
  - until: s1 is down
  - start: s1
  - until: all serving
    within: 30s
