# yaml-language-server: $schema=../scenario.schema.json
name: No snapshot found after an upgrade
about: >
  A new 3.4 server has a log but no snapshot. After an upgrade to 3.5.9, it refuses to start with "No snapshot found, but there are log entries".
  Setting snapshot.trust.empty=true makes it treat the log as its whole history. The operator keeps the setting until every server has written a
  snapshot.
preset: 3.4.14
clients:
  - name: alice
    servers: s2
script:
  - kill: s3
  - until: s1 serving
  - until: alice is connected
  - alice: create /a 1
    expect: /a
  - until: s1 has synced 1.2
  - start: s3
  - until: all serving
  - say: The first server is upgraded and fails to start.
  - upgrade: { server: s1, to: 3.5.9 }
  - until: s1 is down
    within: 5s
  - say: With one more line in zoo.cfg, the same release starts.
  - restart: { server: s1, snapshot.trust.empty: true }
  - until: s1 serving
    within: 20s
  - say: The other two get the upgrade and the setting together.
  - restart: { server: s2, to: 3.5.9, snapshot.trust.empty: true }
  - until: all serving
    within: 30s
  - restart: { server: s3, to: 3.5.9, snapshot.trust.empty: true }
  - until: all serving
    within: 30s
expect:
  - violates: I-BOOT
  - /a = 1 on all
begin: /a = 1 on all && all serving
