# yaml-language-server: $schema=../scenario.schema.json
name: "ZOOKEEPER-2886: Server keeps a moved session's connection open, failing every multi"
about: >
  Alice tries to resume her session on s1, but s1's revalidation is slow to reach the leader. She gives up and resumes it on another server. When the revalidation
  arrives, the leader records s1 as the session's owner. Alice's multi gets SESSIONMOVED, and since she stays connected, so does every later one. The fix
  is to close the connection, as for any other write, so that she reconnects and takes the session back.
mutations: ZOOKEEPER-2886
clients:
  - name: alice
    timeout: 12s
script:
  - until: all serving
  - alice: create /a 0
  - move: { client: alice, to: s3 }
  - until: alice is connected to s3
  - hold: { type: REVALIDATE, from: s1 }
  - move: { client: alice, to: s1 }
  - wait: 7s
  - check: alice is connected
  - release: { type: REVALIDATE, from: s1 }
  - wait: 1s
  - alice: multi { set /a 1 }
  - alice: multi { set /a 2 }
expect:
  - violates: I-CAUSE
