name: A server doesn't serve if its only peer's name doesn't resolve
about: >-
  Restates QuorumPeerMainTest.testBadPeerAddressInQuorum in part. The server's log message isn't checked.
preset: master
ensemble: { servers: 2 }
start: none
script:
  - dns: { server: s2, resolves: false }
  - start: s1
  - wait: 30s
  - check: s1 not serving
  - stop: s1
  - until: s1 is down
expect:
  - trace: { note: name-unresolved, at: s1 }
