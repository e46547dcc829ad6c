# yaml-language-server: $schema=../scenario.schema.json
name: Access control lists
about: >
  Alice authenticates with addauth and creates a znode that only she can use. An ACL covers one znode, not its children. Creating or deleting a znode
  requires permission on its parent, not on the znode itself. Authentication belongs to the connection, so the client library repeats it after every
  reconnect. If authentication fails, the client can't be used again.
clients:
  - name: alice
    servers: s1
  - name: bob
    servers: s2
  - name: mallory
    servers: s3
script:
  - until: all serving
    within: 5s
  - alice: addauth digest alice:secret
  - alice: whoami
    expect: 'ip: 10.0.0.4, digest: alice'
  - alice: create /vault "" auth::cdrwa # auth means the identities that this client has authenticated as
    expect: /vault
  - alice: create /vault/diary "dear diary" auth::cdrwa
    expect: /vault/diary
  - alice: getAcl /vault/diary # a digest ID is the user name and a hash of the name and password
    expect: digest:alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=:cdrwa
  - bob: sync /vault
  - bob: get /vault/diary
    expect: NOAUTH
  - bob: set /vault/diary mine
    expect: NOAUTH
  - bob: create /vault/diary/page
    expect: NOAUTH
  - bob: delete /vault/diary # deleting needs permission on the parent, /vault
    expect: NOAUTH
  - bob: setAcl /vault/diary world:anyone:cdrwa
    expect: NOAUTH
  - alice: setAcl -v 0 /vault/diary digest:alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=:cdrwa,world:anyone:r
    expect: aversion = 1
  - bob: sync /vault
  - bob: get /vault/diary
    expect: dear diary
  - bob: addauth digest alice:secret # anyone with the password counts as alice
  - bob: set /vault/diary "bob was here"
    expect: version = 1
  # On a new connection, the library authenticates before it sends anything else.
  - move: { client: alice, to: s3 }
  - until: alice is connected to s3
    within: 5s
  - alice: create -c /vault/box "" auth::r
    expect: /vault/box
  - mallory: addauth kerberos me
    async: true
  - until: mallory is closed
    within: 5s
  - mallory: get /vault
    expect: AUTHFAILED
expect:
  - trace: { note: client-state, state: AUTH_FAILED, at: mallory }
  - /vault/diary = bob was here on all
  - holds: [I-MONO, I-FIFO]
begin: /vault/diary exists on all && alice is idle
