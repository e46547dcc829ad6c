name: A server without a vote acks NEWLEADER early
about: >
  s8 isn't a member, so no leader counts its ack. With ZOOKEEPER-3911 it acks before its log is on disk, which can't lose a write.
mutations: ZOOKEEPER-3911
check: [I-RULE, I-SPEC]
timing: simple
mode: coarse
ensemble: { tickTime: 200ms }
clients: [c1]
script:
  - add: { server: s8 }
  - wait: 1s
  - partition: [[s8]]
  - c1: create /a
    async: true
  - wait: 8s
  - heal: all
