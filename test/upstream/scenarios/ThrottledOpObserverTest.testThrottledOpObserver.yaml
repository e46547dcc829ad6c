name: A request that an observer throttles has no effect, and its retry works
about: >-
  Restates ThrottledOpObserverTest.testThrottledOpObserver in part. It uses one znode instead of 100.
preset: master
ensemble: { servers: 3, observers: 2, throttled_op_wait_time: 100ms }
clients:
  - { name: alice, servers: s4 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - stall: { server: s4, thread: RequestThrottler, for: 300ms }
  - alice: create -e /a
    expect: THROTTLEDOP
  - alice: stat /a
    expect: NONODE
  - alice: create -e /a
    expect: ok
  - stall: { server: s4, thread: RequestThrottler, for: 300ms }
  - alice: set /a one
    expect: THROTTLEDOP
  - alice: set /a one
    expect: ok
  - stall: { server: s4, thread: RequestThrottler, for: 300ms }
  - alice: stat /a
    expect: THROTTLEDOP
  - stall: { server: s4, thread: RequestThrottler, for: 300ms }
  - alice: get /a
    expect: THROTTLEDOP
  - alice: get /a
    expect: one
  - stall: { server: s4, thread: RequestThrottler, for: 300ms }
  - alice: delete -v 0 /a
    expect: THROTTLEDOP
  - alice: delete /a
    expect: ok
  - alice: stat /a
    expect: NONODE
