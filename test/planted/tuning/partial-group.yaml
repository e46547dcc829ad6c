title: 'ZOOKEEPER-479: Leader rejects a quorum that includes a minority of another group'
area: election
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-479
edits:
  - file: src/zookeeper/zab/quorum-verifier.ts
    old: 'const counting = countingGroups(groups);'
    new: |-
      const counting = countingGroups(groups);
      if (counting.some((group) => group.some(({ sid }) => sids.includes(sid)) && !hasGroupMajority(group, sids))) return false;
scenario:
  ensemble: { servers: 9, group.1: '1:2:3', group.2: '4:5:6', group.3: '7:8:9' }
  clients: [{ name: alice, servers: s9 }]
  script:
    - until: all serving
    - kill: [s1, s2]
    - wait: 10s
  expect:
    - { trace: { note: left-role, at: s9 }, times: 0 }
