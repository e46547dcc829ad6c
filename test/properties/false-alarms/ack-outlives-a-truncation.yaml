name: An ack arrives after its transaction was truncated
about: >-
  s1 acknowledges a write, connects again and truncates it. Its full disk ends the new connection too. The delayed ack then arrives on the old one,
  and must not count.
check: [I-DUR]
seed: 1
timing: simple
mode: coarse
clients:
  - { name: c1, connectDelay: 100ms }
script:
  - stall: { server: s3, thread: SyncThread }
  - wait: 2s
  - delay: { from: s1, to: s3, by: 10ms }
  - c1: create /a
    async: true
  - wait: 1ms
  - disk: { server: s1, full: true }
  - c1: create /a
    async: true
  - wait: 2ms
  - c1: create /a
    async: true
