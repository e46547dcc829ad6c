name: Reconfig fails for a user without an ACL
about: >-
  Restates ReconfigExceptionTest.testReconfigFailWithAuthWithNoACL.
preset: master
ensemble: { reconfigEnabled: true, superDigest: 'super:lK75jTNcA+U9vtVEw5vB51mj/w4=' }
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s1 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - bob: addauth digest bob:secret
    expect: ok
  - bob: reconfig -add server.1=s1:2888:3888:participant;2182
    expect: NOAUTH
