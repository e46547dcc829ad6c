# yaml-language-server: $schema=../scenario.schema.json
name: Server forgets a configuration that it failed to save, causing two leaders
about: >
  Alice adds s2 and s3 to s1's ensemble. s1 can't write the new configuration's file, but only logs the error, and deletes the file of the proposal.
  After a restart, it believes that it's the only voter, and leads beside the leader that s2 and s3 have elected. The fix is to exit when that write
  fails.
mutations: unsaved-config
ensemble: { servers: 1, reconfigEnabled: true, skipACL: true, standaloneEnabled: false }
clients: [{ name: alice, servers: s1 }]
script:
  - until: s1 serving
  - add: s2
  - add: s3
  - until: all serving
  - until: alice is connected
  - hold: { type: ACK, from: s2 }
  - hold: { type: ACK, from: s3 }
  - alice: reconfig -add server.2=s2:2888:3888;2181,server.3=s3:2888:3888;2181
    async: true
  - wait: 100ms
  - disk: { server: s1, fail: create }
  - release: { type: ACK }
  - wait: 1s
  - partition: [[s1, alice]]
  - kill: s1
  - start: s1
  - wait: 15s
expect:
  - violates: I-LEAD
