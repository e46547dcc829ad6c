title: "ZOOKEEPER-2725: Server doesn't upgrade a local session for a multi's ephemeral znode"
area: sessions
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-2725
edits:
  - file: src/zookeeper/server/local-sessions.ts
    old: 'operation.ops.some(makesEphemeral)'
    new: 'false'
scenario:
  ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
  clients: [{ name: alice, servers: s1 }]
  script:
    - until: all serving
    - alice: multi { create -e /alice }
      expect: ok
