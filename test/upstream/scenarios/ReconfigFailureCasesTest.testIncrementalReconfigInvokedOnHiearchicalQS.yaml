name: An incremental reconfig fails with hierarchical quorums
about: >-
  Restates ReconfigFailureCasesTest.testIncrementalReconfigInvokedOnHiearchicalQS.
preset: master
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s2 }
script:
  - until: all serving
  - until: alice is connected
  - until: bob is connected
  - alice: reconfig -members server.1=s1:2888:3888:participant;2181,server.2=s2:2888:3888:participant;2181,server.3=s3:2888:3888:participant;2181,server.4=s4:2888:3888:participant;2181,server.5=s5:2888:3888:participant;2181,group.1=1:2,group.2=3:4:5,weight.1=0,weight.2=0,weight.3=1,weight.4=1,weight.5=1
    expect: ok
  - alice: create /a one
    expect: ok
  - bob: sync /a
    expect: ok
  - bob: get /a
    expect: one
  - alice: reconfig -remove 3
    expect: BADARGUMENTS
