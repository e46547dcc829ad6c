name: I-STUCK violation (fixed, seed episodes 730002000)
seed: episodes 730002000
mode: fine
ensemble:
  reconfigEnabled: true
  skipACL: true
  servers: 3
  observers: 1
  tickTime: 169ms
  initLimit: 6
  syncLimit: 9
  cnxTimeout: 261ms
  maxNotificationInterval: 400ms
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 27ms
  containerMaxNeverUsedInterval: 2s
  commitLogCount: 30
  snapCount: 4
  preAllocSize: 0
  purgeInterval: 614ms
  maxCounter: 46
  standaloneEnabled: false
  fsync: 140us..140us
  localSessionsEnabled: false
  globalOutstandingLimit: 2
  request_throttle_max_requests: 6
  throttled_op_wait_time: 2ms
  jute.maxbuffer: 1502
  fastleader.minNotificationInterval: 76
  maxBatchSize: 88
  request_throttle_stall_time: 2
  request_throttle_drop_stale: false
  request_stale_connection_check: false
  enableEagerACLCheck: true
  leaderServes: false
  observer.election.DelayMs: 3
  leaderConnectDelayDuringRetryMs: 0
  group.1: 1
  group.2: 2
  group.3: 3
  weight.1: 2
  weight.2: 2
  weight.3: 3
network: { retransmit: 50ms, latency: 23us..23us }
clients:
  - { name: c1, timeout: 4s, connectDelay: 100ms }
  - { name: c2, timeout: 720ms, connectDelay: 100ms, address: 192.0.2.1 }
  - { name: c3, timeout: 601ms, connectDelay: 22ms, shuffle: true }
until: 15057.097ms
script:
  - stall: { server: s4, thread: QuorumPeer, key: 0, for: 4ms }
    at: 705us
  - c1: listquota /a0000000001
    async: true
    at: 783us
  - stall: { server: s1, thread: WorkerReceiver, key: 0, for: 3ms }
    at: 2.884ms
  - c1: deletecontainer /a0000000001/x
    async: true
    at: 3.265ms
  - c1: close
    async: true
    at: 3.451ms
  - open: c1
    async: true
    at: 205.956ms
  - c1: ls -w /a0000000001
    async: true
    at: 206.371ms
  - c1: getChildren -w /
    async: true
    at: 208.575ms
  - stall: { server: s2, thread: QuorumPeer, key: 0, for: 16ms }
    at: 208.64ms
  - c1: setAcl /x/x world:anyone:cdrwa
    async: true
    at: 208.683ms
  - c2: sync /a0000000001/a0000000001
    async: true
    at: 209.438ms
  - c2: set -v 1 -b / AP9c
    async: true
    at: 209.571ms
  - c2: create -c /x ""
    async: true
    at: 209.67ms
  - c3: delquota /a0000000001
    async: true
    at: 210.063ms
  - stall: { server: s2, thread: FollowerRequestProcessor, key: 0, for: 3ms }
    at: 254.537ms
  - stall: { server: s3, thread: LearnerHandlerSender, key: 0, for: 5ms }
    at: 1063.714ms
  - c3: deleteall -b 1 /a0000000001
    async: true
    at: 1063.723ms
  - c3: getChildren -w /x
    async: true
    at: 1063.73ms
  - c3: ls -w /a0000000001/x
    async: true
    at: 1063.811ms
  - c1: reconfig -v 0 -add "server.1=s1:2888:3888;2181"
    async: true
    at: 1063.895ms
  - c1: create /x
    async: true
    at: 1063.991ms
  - c3: create /a0000000001
    async: true
    at: 1064.062ms
  - c3: ls /
    async: true
    at: 1064.081ms
  - move: { client: c1, to: s4 }
    async: true
    at: 1064.095ms
  - c3: create -c /x/x v10101
    async: true
    at: 1064.3ms
  - c1: addauth digest u1:p
    async: true
    at: 1064.338ms
  - c1: create /a0000000001/a0000000001
    async: true
    at: 1069.488ms
  - move: { client: c1, to: s2 }
    async: true
    at: 1069.507ms
  - c3: set -v 2 / v10106
    async: true
    at: 1070.789ms
  - c3: close
    async: true
    at: 1070.842ms
  - c1: create /a0000000001/x
    async: true
    at: 1070.917ms
  - stall: { server: s3, thread: LearnerHandler, key: 0, for: 3ms }
    at: 1071.194ms
  - c3: create /a0000000001/a0000000001
    async: true
    at: 1071.28ms
  - c3: whoami
    async: true
    at: 1071.312ms
  - stall: { server: s1, thread: QuorumPeer, key: 0, for: 3ms }
    at: 1072.179ms
  - kill: s3
    at: 1100.497ms
  - stall: { server: s4, thread: PrepRequestProcessor, for: 2ms }
    at: 1100.497ms
  - stall: { server: s2, thread: QuorumPeer, key: 0, for: 39ms }
    at: 1102.18ms
  - move: { client: c2, to: s4 }
    async: true
    at: 1102.19ms
  - stall: { server: s2, thread: LearnerHandler, key: 0, for: 5ms }
    at: 1343.831ms
  - open: c3
    async: true
    at: 1500.498ms
  - delay: { from: s2, to: s1, skip: 5, by: 27.573ms }
    at: 1501.998ms
  - c3: create /x/a0000000001
    async: true
    at: 1635.803ms
  - move: { client: c3, to: s4 }
    async: true
    at: 1635.819ms
  - stall: { server: s2, thread: CommitProcessor, key: 0, for: 4ms }
    at: 1637.922ms
  - kill: s2
    at: 1801.999ms
  - start: s3
    at: 1801.999ms
  - stall: { server: s3, thread: PrepRequestProcessor, for: 300ms }
    at: 1801.999ms
  - c1: setAcl -R -v 0 /a0000000001/a0000000001 world:anyone:cdrwa
    async: true
    at: 2197.334ms
  - open: c2
    async: true
    at: 2197.34ms
  - kill: s1
    at: 2.202s
  - kill: s4
    at: 2.202s
  - kill: s3
    at: 2.405s
  - power-loss: { server: s3, keep: drawn }
    at: 2.405s
  - start: s4
    at: 2413.1ms
  - start: s2
    at: 2613.1ms
  - start: s3
    at: 2613.1ms
  - disk: { server: s2, slow: 3 }
    at: 2613.1ms
  - stall: { server: s2, thread: Connector, key: 1, for: 39ms }
    at: 2613.634ms
  - move: { client: c2, to: s3 }
    async: true
    at: 2613.727ms
  - kill: s3
    at: 2819.256ms
  - start: s1
    at: 2819.256ms
  - stall: { server: s1, thread: CommitProcessor, for: 1.5s }
    at: 2819.256ms
  - stall: { server: s1, thread: QuorumPeer, key: 0, for: 2ms }
    at: 2819.504ms
  - open: c3
    async: true
    at: 3026.282ms
  - stall: { server: s2, thread: ClientAcceptor, key: 0, for: 24ms }
    at: 3184.472ms
  - kill: s1
    at: 3348.424ms
  - start: s3
    at: 3348.424ms
  - kill: s2
    at: 3348.424ms
  - start: s2
    at: 3348.424ms
  - disk: { server: s2, slow: 100 }
    at: 3348.424ms
  - stall: { server: s3, thread: RecvWorker, key: 4, for: 5ms }
    at: 3351.715ms
  - move: { client: c2, to: s1 }
    async: true
    at: 3351.735ms
  - power-loss: { server: s2, keep: none }
    at: 4809.867ms
  - kill: s3
    at: 4809.867ms
  - start: s1
    at: 4809.867ms
  - start: s2
    at: 4809.867ms
  - delay: { from: s4, to: s2, skip: 5, by: 30.357ms }
    at: 4809.867ms
  - delay: { from: s1, to: s4, skip: 3, by: 41.138ms }
    at: 4809.867ms
  - stall: { server: s1, thread: QuorumPeer, key: 0, for: 2ms }
    at: 4810.051ms
  - move: { client: c3, to: s3 }
    async: true
    at: 4810.108ms
  - stall: { server: s1, thread: Connector, key: 3, for: 9ms }
    at: 5101.014ms
  - stall: { server: s1, thread: WorkerSender, key: 0, for: 8ms }
    at: 6357.564ms
  - c1: deletecontainer /a0000000001
    async: true
    at: 6357.636ms
  - c1: delquota /x/a0000000001
    async: true
    at: 6357.735ms
  - stall: { server: s2, thread: LearnerCnxAcceptor, key: 0, for: 5ms }
    at: 6669.488ms
  - kill: s1
    at: 6697.907ms
  - kill: s4
    at: 6697.907ms
  - kill: s2
    at: 6704.407ms
  - disk: { server: s3, fail: create, times: 1 }
    at: 6704.407ms
  - start: s3
    at: 7110.407ms
  - disk: { server: s3, full: false, slow: 1, fail: none }
    at: 7110.407ms
  - kill: s3
    at: 7110.407ms
  - start: s1
    at: 7110.407ms
  - start: s2
    at: 7110.407ms
  - stall: { server: s1, thread: CommitProcessor, for: 2ms }
    at: 7110.407ms
  - start: s3
    at: 7861.094ms
  - start: s4
    at: 7861.094ms
  - kill: s2
    at: 7861.094ms
  - stall: { server: s1, thread: RecvWorker, key: 2, for: 3ms }
    at: 7861.127ms
  - c1: delete -v 7 /a0000000001
    async: true
    at: 7861.482ms
  - stall: { server: s4, thread: QuorumPeer, key: 0, for: 49ms }
    at: 7863.286ms
  - delay: { from: s1, to: s3, skip: 1, by: 34.752ms }
    at: 8065.052ms
  - kill: s1
    at: 8065.052ms
  - calm: all
    at: 8065.052ms
  - kill: s1
    at: 8065.052ms
  - c1: get /x
    async: true
    at: 8268.055ms
  - c1: addauth ip u1:p
    async: true
    at: 8268.238ms
  - c1: addauth digest u0:p
    async: true
    at: 10701.102ms
expect:
  - violates: I-STUCK
traceHash: 8ffb30804a2fed7e
traceVersion: 0.12.0
