name: An ACL changes after a create without an answer
about: >-
  c1 loses the answer to its create, which the next leader commits. The first setACL raises the version of the ACL, so the second is refused. The
  version of the data stays 0.
timing: simple
ensemble: { tickTime: 200ms }
clients: [c1]
script:
  - wait: 1s
  - c1: create /acl
    async: true
  - wait: 1ms
  - pause: s3
  - wait: 2s
  - c1: setAcl -v 0 /acl world:anyone:cdra
    async: true
  - c1: setAcl -v 0 /acl world:anyone:cdra
    async: true
mode: coarse
