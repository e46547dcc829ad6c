# yaml-language-server: $schema=../scenario.schema.json
name: What does distance between servers cost a write?
about: A write takes one round trip from the leader to a quorum. A follower needs a second one to forward it and hear of the commit.
timing: simple
vary:
  delay: [1ms, 30ms, 80ms]
seeds: 1..5
show: [at-follower p50, at-leader p50, reads p50]
sites:
  east: [s1, near-follower]
  west: [s2]
  europe: [s3, near-leader]
network:
  between: { east - west: $delay, east - europe: $delay, west - europe: $delay }
clients: [{ name: near-leader, servers: s3 }, { name: near-follower, servers: s1 }]
script:
  - until: all serving
  - check: s3 is leader
  - near-leader: create /k
  - near-follower: sync /k
  - workload: { clients: near-leader, as: at-leader, do: set /k x, rate: 2/s, for: 5s }
  - workload: { clients: near-follower, as: at-follower, do: set /k x, rate: 2/s, for: 5s }
  - wait: 6s
  - workload: { clients: near-follower, as: reads, do: get /k, rate: 5/s, for: 2s }
  - wait: 2s
