# yaml-language-server: $schema=../scenario.schema.json
name: Follower resumes a newly upgraded session, but drops its requests
about: >
  Alice's first ephemeral znode upgrades her local session, and she moves to s2 before that's committed. The leader confirms her session, so s2 accepts
  her. But s2 hasn't applied the upgrade yet, and drops her read without a reply. Her pings are answered later, so she keeps waiting. The fix is to serve
  every session that the leader has confirmed.
mutations: upgraded-session-ignored
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: alice, servers: 's1, s2', shuffle: false, start: false }
script:
  - until: all serving
  - start: alice
  - until: alice is connected to s1
  - stall: { server: s3, thread: SyncThread }
  - hold: { type: ACK, from: s1 }
  - alice: create -e /here
    async: true
  - wait: 500ms
  - move: { client: alice, to: s2 }
  - until: alice is connected to s2
  - alice: ls /
    async: true
  - wait: 500ms
  - calm: all
  - wait: 5s
expect:
  - violates: I-STUCK
