title: 'ZOOKEEPER-131: Server follows a dead leader that others still name, delaying the election'
area: election
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-131
edits:
  - file: src/zookeeper/zab/fast-leader-election.ts
    old: "return 'no-word-from-leader';"
    new: 'return null;'
scenario:
  ensemble: { servers: 5, initLimit: 30 }
  script:
    - until: all serving
    - kill: s1
    - power-loss: s5
    - start: s1
    - wait: 3s
    - kill: s2
    - wait: 20s
    - check: s4 serving
