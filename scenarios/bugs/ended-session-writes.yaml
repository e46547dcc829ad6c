# yaml-language-server: $schema=../scenario.schema.json
name: Leader accepts an expired session's write when local sessions are enabled
about: >
  Alice's write is delayed on its way to the leader. Her session expires, so Bob takes over her ephemeral znode and writes. The leader no longer knows
  Alice's session, so it takes it for a local session of s2, and her write overwrites Bob's. The fix is to tell the leader which requests come from global sessions.
mutations: ended-session-writes
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: s2 }
  - { name: bob, servers: s3 }
script:
  - until: all serving
  - alice: create /data 0
  - alice: create -e /lock
  - hold: { type: REQUEST, from: s2 }
  - { alice: set /data alice, async: true }
  - wait: 50ms
  - expire: alice
  - until: /lock missing on s3
  - bob: create -e /lock
  - bob: set /data bob
  - say: Bob holds the lock now, but Alice's write is still on its way.
  - release: { type: REQUEST, from: s2 }
  - wait: 100ms
  - bob: get /data
expect:
  - violates: I-SESS
