name: Reconfig can't leave only one voter
about: >-
  Restates ReconfigFailureCasesTest.testTooFewRemainingPariticipants.
preset: master
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
  - until: alice is connected
  - alice: reconfig -remove 2,3
    expect: BADARGUMENTS
