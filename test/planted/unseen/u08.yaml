title: "ZOOKEEPER-1097: Server doesn't restore quotas from a snapshot, so it stops enforcing them"
area: recovery
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1097
edits:
  - file: src/zookeeper/server/tree/fuzzy-snapshot.ts
    old: 'setupQuotas(parts, refs);'
    new: ''
scenario:
  ensemble: { enforceQuota: true, forceSnapshotSync: true }
  clients: [{ name: alice, servers: s1, timeout: 40s }]
  script:
    - until: all serving
    - alice: create /q
    - alice: setquota -N 2 /q
    - alice: create /q/a
    - kill: s2
    - start: s2
    - until: s2 serving
    - kill: s3
    - wait: 10s
    - alice: create /q/b
      expect: QUOTAEXCEEDED
