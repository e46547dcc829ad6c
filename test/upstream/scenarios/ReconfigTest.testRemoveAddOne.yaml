name: A follower and the leader are each removed and added back
about: >-
  Restates ReconfigTest.testRemoveAddOne in part. The text of each server's configuration isn't checked.
preset: master
ensemble: { reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s1 }
  - { name: bob, servers: s3 }
script:
  - until: all serving
  - check: leader is s3
  - until: alice is connected
  - until: bob is connected
  - alice: create /k
    expect: ok
  - alice: reconfig -remove 1
    expect: [ok, CONNECTIONLOSS]
  - wait: 5s
  - bob: set /k one
    expect: ok
  - alice: sync /k
    expect: ok
  - alice: get /k
    expect: one
  - bob: reconfig -v 100000005 -add server.1=s1:2888:3888:participant;2181
    expect: BADVERSION
  - bob: reconfig -v 100000004 -add server.1=s1:2888:3888:participant;2181
    expect: ok
  - bob: reconfig -remove 3
    expect: [ok, CONNECTIONLOSS]
  - wait: 5s
  - alice: set /k two
    expect: ok
  - bob: sync /k
    expect: ok
  - bob: get /k
    expect: two
  - alice: reconfig -add server.3=s3:2888:3888:participant;2181
    expect: ok
  - wait: 5s
  - bob: set /k three
    expect: ok
expect:
  - /k = three on all
