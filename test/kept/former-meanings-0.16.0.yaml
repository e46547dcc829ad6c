name: Forms whose meaning changed after 0.16.0
seed: 1..20
clients: [{ name: alice, servers: [s3, s1], timeout: 4s }, bob]
script:
  - until: all serving
    within: 100m
  - alice: create /a 1
  - stall: { server: bob, thread: EventThread, for: 1s }
  - repeat: forever
    do: { alice: set /a $it }
  - check: 0 of all are LEADING
  - partition: [[s2], rest]
    for: 1s
  - wait: 3s
traceHash: a65864d1fdac641a
traceVersion: 0.16.0
