name: Another server takes over each time the leader restarts
about: >-
  Restates QuorumRestartTest.testRestartingLeaderMultipleTimes.
preset: master
ensemble: { syncLimit: 2 }
script:
  - until: all serving
  - pick: leader
    as: first
  - stop: first
  - until: first is down
  - until: new leader
    within: 30s
  - check: leader is not first
  - start: first
  - until: all serving
    within: 30s
  - pick: leader
    as: second
  - stop: second
  - until: second is down
  - until: new leader
    within: 30s
  - check: leader is not second
  - start: second
  - until: all serving
    within: 30s
  - pick: leader
    as: third
  - stop: third
  - until: third is down
  - until: new leader
    within: 30s
  - check: leader is not third
  - start: third
  - until: all serving
    within: 30s
