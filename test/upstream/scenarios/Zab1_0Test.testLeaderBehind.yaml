name: A leader synchronizes a follower that has accepted a much later epoch
about: >-
  Restates Zab1_0Test.testLeaderBehind in part. A simulated peer stands in for the scripted one, and the packets' fields aren't
  checked.
preset: master
start: none
script:
  - repeat: 20
    do:
      - start: s1, s2
      - until: s1 has acceptedEpoch $it
      - kill: s1, s2
  - start: s1, s3
  - until: s1, s3 serving
expect:
  - leader is s3
  - s3 has currentEpoch 21
  - trace: { note: sync-plan, sid: s1, mode: DIFF }
