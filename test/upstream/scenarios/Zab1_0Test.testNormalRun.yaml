name: A leader takes its first follower through discovery and synchronization
about: >-
  Restates Zab1_0Test.testNormalRun in part. A simulated peer stands in for the scripted one, and the packets' fields aren't
  checked.
preset: master
start: none
script:
  - start: s1, s3
  - until: FOLLOWERINFO from s1 to s3 in flight
  - check: [s3 has acceptedEpoch 0, s3 has currentEpoch 0]
  - until: LEADERINFO from s3 to s1 in flight
  - check: [s3 has acceptedEpoch 1, s3 has currentEpoch 0]
  - until: DIFF from s3 to s1 in flight
  - until: NEWLEADER from s3 to s1 in flight
  - until: UPTODATE from s3 to s1 in flight
  - check: [s3 has acceptedEpoch 1, s3 has currentEpoch 1]
