name: Reconfig fails with the wrong version
about: >-
  Restates ReconfigFailureCasesTest.testReconfigVersionConditionFails.
preset: master
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - until: alice is connected
  - alice: reconfig -v 8 -remove 3
    expect: BADVERSION
