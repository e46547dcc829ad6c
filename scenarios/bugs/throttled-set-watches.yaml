# yaml-language-server: $schema=../scenario.schema.json
name: Busy server refuses to restore watches, and the client never notices
about: >
  Alice watches /a and reconnects, so her client library asks s1 to restore the watch. That request waits longer than throttled_op_wait_time, and s1
  refuses it. The library ignores the reply, so Alice never learns that Bob changed /a. The fix is to exempt setWatches from throttling, like pings.
mutations: throttled-set-watches
ensemble:
  throttled_op_wait_time: 10ms
clients:
  - name: alice
    servers: s1
  - name: bob
    servers: s2
script:
  - until: alice is connected
  - until: bob is connected
  - bob: create /a old
  - alice: sync /a
  - alice: get -w /a
  - disconnect: alice
  - until: alice is connected
  - stall: { server: s1, thread: RequestThrottler, for: 50ms }
  - wait: 100ms
  - bob: set /a new
  - wait: 100ms
  - alice: get /a
expect:
  - violates: I-WLOST
