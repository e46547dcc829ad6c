name: A leader refuses to restore the watches of a session that it has just expired
check: I-REF
timing: simple
clients:
  - { name: alice, servers: [s1, s3], connectDelay: 1ms }
  - { name: bob, servers: s3 }
script:
  - until: all serving
  - alice: create /a
  - move: { client: alice, to: s1 }
  - alice: get -w /a
  - pause: s1
  - bob: set /a 1
  - stall: { server: s3, thread: PrepRequestProcessor, for: 500ms }
  - move: { client: alice, to: s3 }
  - wait: 10ms
  - expire: alice
  - wait: 1s
