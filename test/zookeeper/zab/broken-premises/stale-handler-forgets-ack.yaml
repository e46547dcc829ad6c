name: A dead connection's handler forgets an ack that came on the live one
check: I-STUCK
start: none
clients:
  - { name: alice, servers: s3, timeout: 40s, start: false }
  - { name: bob, servers: s3, timeout: 40s, start: false }
script:
  - start: s2, s3
  - until: s2, s3 serving
  - start: alice, bob
  - alice: create /a
  - bob: get /a
  - hold: { type: ACKEPOCH, from: s1 }
  - start: s1
  - until: s1 is SYNCHRONIZATION
  - wait: 10ms
  - power-loss: s1
  - start: s1
  - until: s1 serving
  - kill: s2
  - stall: { server: s3, thread: SyncThread }
  - alice: create /b
    async: true
  - wait: 50ms
  - release: { type: ACKEPOCH, from: s1 }
  - wait: 50ms
  - unstall: { server: s3, thread: SyncThread }
  - bob: create /c
    async: true
  - wait: 200s
expect:
  - /b exists on s3
