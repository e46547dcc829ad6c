name: The eager ACL check refuses a write with zxid 0, which isn't an older state
timing: simple
ensemble: { enableEagerACLCheck: true }
clients: [alice]
script:
  - until: all serving
  - alice: create /a x world:anyone:r
  - alice: set /a y
    expect: NOAUTH
