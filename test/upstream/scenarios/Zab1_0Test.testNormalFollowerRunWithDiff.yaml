name: A follower applies and stores a DIFF without taking a snapshot
about: >-
  Restates Zab1_0Test.testNormalFollowerRunWithDiff in part. A simulated peer stands in for the scripted one, and the packets'
  fields aren't checked.
preset: master
clients:
  - { name: alice, servers: s3 }
  - { name: bob, servers: s3, start: false }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: s1 has synced 1.1
  - stop: s1
  - until: s1 is down
  - start: bob
  - until: bob is connected
  - wait: 5s
  - start: s1
  - until: ACK from s1 to s3 in flight
  - check: s1 has applied 1.2
  - until: all serving
  - check: s1 has synced 1.2
expect:
  - session of bob known on s1
  - trace: { note: sync-plan, sid: s1, mode: DIFF, proposals: 1 }
  - { trace: { note: snapshot-begun, at: s1 }, after: 5s, times: 0 }
