# yaml-language-server: $schema=../scenario.schema.json
name: "SYNC-01: SNAP is forced for every follower"
about: >
  With zookeeper.forceSnapshotSync, the leader doesn't compare histories. Every server that joins gets the whole database, even if it's up to date.
ensemble:
  forceSnapshotSync: true
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - until: all has synced 1.2
    within: 5s
  - kill: s1
  - start: s1
  - until: s1 serving
    within: 10s
expect:
  - trace: { note: sync-plan, sid: s1, row: SYNC-01, mode: SNAP, peerLastZxid: "1.2", lastProcessedZxid: "1.2" }
    times: 1
  - trace: { note: snapshot-installed, at: s1, zxid: "1.2" }
    times: 1
  - same tree on all
begin: all has synced 1.2 && alice is idle
