name: A setAcl that the leader throttles leaves the ACL alone
about: >-
  Restates ThrottledOpQuorumTest.testThrottledAclLeader in part. It checks the ACL's version instead of counting its entries.
preset: master
ensemble: { servers: 3, observers: 2, throttled_op_wait_time: 100ms }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - alice: create /a
    expect: ok
  - alice: addauth digest alice:secret
    expect: ok
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: setAcl /a world:anyone:r,world:anyone:w,auth::cdrwa
    expect: THROTTLEDOP
  - alice: stat /a
    expect: aversion = 0
  - alice: setAcl /a world:anyone:r,world:anyone:w,auth::cdrwa
    expect: ok
  - alice: stat /a
    expect: aversion = 1
