name: A purge deletes a snapshot that's still being written
about: s1's stalled SnapshotThread outlasts newer snapshots and a purge. Its open file is gone when it resumes, which is no reason to exit.
check: I-CAUSE
seed: 339
mode: fine
ensemble: { tickTime: 500ms, syncLimit: 2, snapCount: 2, commitLogCount: 1, purgeInterval: 300ms }
timing: realistic
clients:
  - { name: c1, connectDelay: 10ms }
  - { name: c2, connectDelay: 10ms }
script:
  - until: c1 is connected
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - expire: c1
  - c1: create /a
    async: true
  - wait: 40ms
  - open: c1
    async: true
  - wait: 4ms
  - expire: c1
  - stall: { server: s3, thread: LearnerHandlerSender, key: 1 }
  - wait: 2ms
  - c1: create /a
    async: true
  - wait: 3ms
  - stall: { server: s1, thread: SnapshotThread, key: 4 }
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - stall: { server: s3, thread: LearnerHandlerSender, key: 0 }
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - c1: create /a
    async: true
  - open: c1
    async: true
  - wait: 2s
  - unstall: { server: s1, thread: SnapshotThread }
  - wait: 100ms
expect:
  - s1 is FOLLOWING
