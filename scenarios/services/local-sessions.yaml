# yaml-language-server: $schema=../scenario.schema.json
name: Local sessions and upgrading them
about: >
  With localSessionsEnabled, a new session is known only to its own server and needs no transaction. Reads and ordinary writes work as usual. An
  ephemeral znode needs an owner that every server knows, so Alice's session is upgraded before her create. When their server fails, Bob's local
  session is lost, while Alice's moves to another server.
ensemble:
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
clients:
  - name: alice
    servers: [s1, s2]
    start: none
  - name: bob
    servers: [s1, s2]
    start: none
script:
  - until: all serving
    within: 5s
  - start: [alice, bob]
  - until: alice is connected to s1
    within: 10s
  - until: bob is connected to s1
    within: 10s
  - bob: create /plain x
    expect: /plain
  - alice: create -e /mine x
    expect: /mine
  - kill: s1
  - until: alice is connected to s2
    within: 20s
  - until: bob is closed
    within: 20s
  - alice: get /mine
    expect: x
  - start: s1
  - until: s1 serving
    within: 20s
expect:
  - trace: { note: local-session, what: upgraded }
    times: '1'
  - trace: { note: client-expired, at: bob }
  - same tree on all
begin: all serving && alice is connected && bob is connected
