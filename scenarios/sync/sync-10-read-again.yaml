# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-10: A write commits just before the SNAP"
about: >
  The leader decides to send a snapshot, and a write is committed before it's sent. (Here the leader is a quorum on its own.) The snapshot carries the
  zxid from the moment it's sent, so the learner misses nothing.
mode: fine
ensemble:
  servers: 1
  observers: 1
  standaloneEnabled: false
  forceSnapshotSync: true
clients:
  - name: alice
    servers: s1
script:
  - until: all serving
    within: 10s
  - alice: create /a 1
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: s2
  - start: s2
  - until: s1 noted sync-plan sid=s2 mode=SNAP
    within: 10s
  - stall: { server: s1, thread: LearnerHandler }
  - say: "SYNC-10: s1 has chosen SNAP at zxid 1.2, and 1.3 is committed before it sends the snapshot."
  - alice: set /a 2
    expect: ok
  - unstall: { server: s1, thread: LearnerHandler }
  - until: s2 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s2, mode: SNAP, row: SYNC-01, lastProcessedZxid: "1.2", peerLastZxid: "1.2" }
    times: 1
  - trace: { note: snapshot-installed, at: s2, zxid: "1.3" }
    times: 1
  - /a = 2 on all
  - same tree on all
begin: all has synced 1.2
