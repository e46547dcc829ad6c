# yaml-language-server: $schema=../scenario.schema.json
name: Leader ignores a pending setACL and allows a forbidden create
about: >
  Alice makes /a read-only and, without waiting for the reply, creates a child. For a pending setACL, the leader records the new ACL version but not
  the ACL itself, so it checks the create against the old ACL and allows it. A moment later, the same create is rejected.
  With the fix, which 3.8.8 and 3.9.7 have, it's rejected the first time.
mutations: pending-acl-ignored
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
  - alice: create /a
  - stall: { server: s3, thread: CommitProcessor }
  - alice: setAcl /a world:anyone:r
    async: true
  - alice: create /a/b
    async: true
  - until: s3 has synced 1.4
  - unstall: { server: s3, thread: CommitProcessor }
  - until: alice is idle
  - alice: create /a/c
    expect: NOAUTH
expect:
  - /a/b exists on all
