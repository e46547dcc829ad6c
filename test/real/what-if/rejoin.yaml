name: How long does a wiped follower take to rejoin?
preset: 3.8.0
timing: realistic
vary: { initLimit: [5, 30], down: [s1, 's1, s2'] }
show: [rejoin]
ensemble: { tickTime: 1s, initLimit: $initLimit }
hardware: { bandwidth: 2.5MB/s, data: 30MB }
script:
  - until: all serving
  - check: s3 is leader
  - kill: $down
  - wipe: s1
  - start: s1
  - until: s1 serving
    within: 60s
    measure: rejoin
