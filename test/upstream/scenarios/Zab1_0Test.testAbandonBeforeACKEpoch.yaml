name: A leader's currentEpoch stays 0 without an ACKEPOCH
about: >-
  Restates Zab1_0Test.testAbandonBeforeACKEpoch in part. A simulated peer stands in for the scripted one, and the packets' fields
  aren't checked.
preset: master
start: none
script:
  - start: s1, s3
  - until: LEADERINFO from s3 to s1 in flight
  - pause: s1
  - wait: 25s
  - check: [s3 has acceptedEpoch 1, s3 has currentEpoch 0]
