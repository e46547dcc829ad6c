title: 'ZOOKEEPER-1699: Leader keeps leading without a quorum of the proposed configuration, hanging writes'
area: reconfiguration
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1699
edits:
  - file: src/zookeeper/zab/leader.ts
    old: 'containsAllQuorums(ctx, synced)'
    new: 'containsQuorum(ctx, membersOf(ctx).verifier, synced)'
  - file: src/zookeeper/zab/leader.ts
    old: "} from './quorum-config.ts';"
    new: |-
      } from './quorum-config.ts';
      import { membersOf } from './quorum-config.ts';
scenario:
  ensemble: { reconfigEnabled: true, skipACL: true }
  clients: [{ name: alice, servers: s3, timeout: 40s }]
  script:
    - until: all serving
    - alice: create /a
    - power-loss: s2
    - alice: reconfig -remove 1
      async: true
    - wait: 20s
  expect:
    - s3 not serving
