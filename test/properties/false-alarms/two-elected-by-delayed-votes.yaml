name: Delayed votes elect two leaders of past rounds
about: >-
  s2 gets the votes of round 3 late, and s1 those of round 4. Both lead, but s3 is in round 5 by then. They give up after their initLimit, and
  the next election succeeds.
seed: 3
timing: simple
mode: coarse
ensemble: { tickTime: 200ms, initLimit: 25, maxNotificationInterval: 1s }
script:
  - until: all serving
  - partition: [[s3]]
  - wait: 2s
  - partition: [[s2]]
  - hold: { from: s2, to: s3 }
  - hold: { from: s3, to: s2 }
  - hold: { from: s1, to: s2 }
  - wait: 5s
  - heal: all
  - wait: 2s
  - calm: all
  - wait: 4.5s
  - until: all serving
