name: An interrupted TRUNC forgets that the log still needs an fsync
timing: realistic
clients: [{ name: alice, servers: s3, timeout: 40s }]
check: I-PREM
script:
  - until: all serving
  - alice: create /a
  - until: all has synced 1.2
  # s1 appends a committed write and an uncommitted one, and their fsync fails.
  - stall: { server: s1, thread: SyncThread }
  - alice: create /confirmed
  - hold: { type: PROPOSAL, to: s2 }
  - alice: create /unconfirmed
    async: true
  - wait: 20ms
  - disk: { server: s1, fail: fsync }
  - unstall: { server: s1, thread: SyncThread }
  - wait: 20ms
  # It rejoins with a TRUNC, and the leader dies before NEWLEADER arrives.
  - hold: { type: NEWLEADER, to: s1 }
  - until: s1 noted truncated
  - break: { between: s1 - s3, port: quorum, keep: [0, 0], notice: [1ms, 1ms] }
  - break: { between: s2 - s3, port: quorum, keep: [0, 0], notice: [1ms, 1ms] }
  - kill: s3
  # s1 joins s2 with an empty DIFF, and acks a history that isn't on its disk.
  - until: s2 is leader
  - until: s1 serving
  - power-loss: s1
  - kill: s2
  - start: s1, s3
  - until: s3 serving
  - check: /confirmed exists on s3
