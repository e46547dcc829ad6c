name: An observer that the new quorum needs must leave before it can vote
about: >-
  Restates ReconfigFailureCasesTest.testObserverToParticipantConversionFails in part. The text of each server's configuration isn't
  checked.
preset: master
ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s2 }
  - { name: bob, servers: s4 }
start: none
script:
  - start: s2, s3, s4, alice, bob
  - until: alice is connected
  - until: bob is connected
  - alice: reconfig -members server.1=s1:2888:3888:participant;2181,server.2=s2:2888:3888:participant;2181,server.3=s3:2888:3888:participant;2181,server.4=s4:2888:3888:participant;2181
    expect: NEWCONFIGNOQUORUM
  - alice: reconfig -remove 4
    expect: ok
  - wait: 5s
  - alice: create /a one
    expect: ok
  - bob: sync /a
    expect: ok
  - bob: get /a
    expect: one
  - alice: reconfig -members server.1=s1:2888:3888:participant;2181,server.2=s2:2888:3888:participant;2181,server.3=s3:2888:3888:participant;2181,server.4=s4:2888:3888:participant;2181
    expect: ok
  - wait: 5s
  - alice: set /a two
    expect: ok
  - bob: sync /a
    expect: ok
  - bob: get /a
    expect: two
