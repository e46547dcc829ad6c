name: Reconfig works for the superuser
about: >-
  Restates ReconfigExceptionTest.testReconfigEnabledWithSuperUser.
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
  - alice: addauth digest super:secret
    expect: ok
  - alice: reconfig -add server.1=s1:2888:3888:participant;2182
    expect: ok
