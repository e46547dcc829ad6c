name: A quorum is lost and returns
preset: 3.8.0
timing: realistic
seeds: 1..5
show: [short expired]
clients: [{ name: short, count: 12, timeout: 4s }]
script:
  - until: all serving
  - wait: 4s
  - workload: { clients: short, do: set / x, rate: 5/s }
  - wait: 1.3s
  - pause: followers
    as: both
  - wait: 25s
  - resume: both
  - wait: 15s
