# yaml-language-server: $schema=../scenario.schema.json
name: "ZOOKEEPER-3231: Purge task keeps incomplete snapshots and deletes the last good one"
about: >
  A server is killed three times while taking a snapshot. The purge task keeps the three newest snapshots, all incomplete, and deletes the last
  complete one along with its log. The damage shows only at the next start. The fix is to count only valid snapshots.
timing: simple
mutations: ZOOKEEPER-3231
ensemble:
  snapCount: 2
  purgeInterval: 1h
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
  - alice: create /a 0
  - until: all has synced 1.2
  # The snapshot triggered by the first writes has finished.
  - wait: 200ms
  - alice: set /a 1
    async: true
  - alice: set /a 2
    async: true
  - until: s1 SnapshotThread did append snapshot-node
  - kill: s1
  - until: s2,s3 has applied 1.4
  - start: s1
  - until: s1 serving
  - alice: set /a 3
    async: true
  - alice: set /a 4
    async: true
  - until: s1 SnapshotThread did append snapshot-node
  - kill: s1
  - until: s2,s3 has applied 1.6
  - start: s1
  - until: s1 serving
  - alice: set /a 5
    async: true
  - alice: set /a 6
    async: true
  - until: s1 SnapshotThread did append snapshot-node
  - kill: s1
  - until: s2,s3 has applied 1.8
  # It recovers from the complete snapshot and then purges.
  - start: s1
  - until: s1 serving
  - kill: s1
  - start: s1
  - wait: 5s
expect:
  - violates: I-BOOT
