name: A request that the leader throttles has no effect, and its retry works
about: >-
  Restates ThrottledOpQuorumTest.testThrottledOpLeader in part. It uses one znode instead of 100.
preset: master
ensemble: { servers: 3, observers: 2, throttled_op_wait_time: 100ms }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: create -e /a
    expect: THROTTLEDOP
  - alice: stat /a
    expect: NONODE
  - alice: create -e /a
    expect: ok
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: set /a one
    expect: THROTTLEDOP
  - alice: set /a one
    expect: ok
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: stat /a
    expect: THROTTLEDOP
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: get /a
    expect: THROTTLEDOP
  - alice: get /a
    expect: one
  - stall: { server: s3, thread: RequestThrottler, for: 300ms }
  - alice: delete -v 0 /a
    expect: THROTTLEDOP
  - alice: delete /a
    expect: ok
  - alice: stat /a
    expect: NONODE
