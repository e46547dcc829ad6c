# yaml-language-server: $schema=../scenario.schema.json
name: "ZOOKEEPER-4785: Follower in 3.9.1 acks a write before logging or applying it"
about: >
  A follower that's missing a write joins the next epoch. It sends its ack while the write is still queued for the SyncThread (ZOOKEEPER-4646) and not
  yet applied (ZOOKEEPER-3023). The leader stops before UPTODATE. In the election, the follower reports what's in its memory, and its newer epoch
  beats a server that has the write. Release 3.9.2 logs before acking, but a follower that leaves before UPTODATE still forgets the write. Release
  3.9.3 is the first to apply the write as well. This hasn't been tried on a real server.
preset: 3.9.1
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
  - alice: create /a before
  - until: all has synced 1.2
  - kill: s1
  - alice: set /a new
  - until: s2 has synced 1.3
  - kill: s2,s3
  - hold: { type: UPTODATE, from: s3, to: s1, optional: true }
  - start: s1,s3
  - stall: { server: s1, thread: SyncThread }
  - until: s1 noted learner-acked-newleader epoch=2
    within: 10s
  - kill: s3
  - start: s2
  - until: leader elected
    within: 20s
expect:
  - violates: I-LOSS
