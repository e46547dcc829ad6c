name: A majority becomes weighted groups, and a majority again
about: >-
  Restates ReconfigTest.testQuorumSystemChange in part. The verifier's class isn't checked.
preset: master
seed: 2 # Seed 1 meets the expectations too, but hits ZOOKEEPER-3598.
ensemble: { servers: 7, reconfigEnabled: true, skipACL: true }
clients:
  - { name: c1, servers: s1, timeout: 30s }
  - { name: c2, servers: s2, timeout: 30s }
  - { name: c3, servers: s3, timeout: 30s }
  - { name: c4, servers: s4, timeout: 30s }
  - { name: c5, servers: s5, timeout: 30s }
script:
  - until: all serving
  - wait: 3s
  - c1: reconfig -members "group.1=3:4:5,group.2=1:2,weight.1=0,weight.2=0,weight.3=1,weight.4=1,weight.5=1,server.1=s1:2888:3888:participant;2181,server.2=s2:2888:3888:participant;2181,server.3=s3:2888:3888:participant;2181,server.4=s4:2888:3888:participant;2181,server.5=s5:2888:3888:participant;2181"
    expect: [ok, CONNECTIONLOSS]
  - wait: 5s
  - until: c2 is connected
  - until: c3 is connected
  - c2: create /k13 v
    expect: ok
  - c3: sync /
    expect: ok
  - c3: get /k13
    expect: v
  - wait: 5s
  - until: c4 is connected
  - until: c5 is connected
  - c4: create /k14 v
    expect: ok
  - c5: sync /
    expect: ok
  - c5: get /k14
    expect: v
  - stop: [s1, s2, s3, s6, s7]
  - wait: 5s
  - until: c4 is connected
  - until: c5 is connected
  - c4: create /k15 v
    expect: ok
  - c5: sync /
    expect: ok
  - c5: get /k15
    expect: v
  - start: [s1, s2]
  - wait: 5s
  - until: c1 is connected
  - c1: reconfig -members "server.1=s1:2888:3888:participant;2181,server.2=s2:2888:3888:participant;2181,server.3=s3:2888:3888:participant;2181"
    expect: [ok, CONNECTIONLOSS]
  - wait: 5s
  - until: c1 is connected
  - until: c2 is connected
  - c1: create /k16 v
    expect: ok
  - c2: sync /
    expect: ok
  - c2: get /k16
    expect: v
  - stop: [s4, s5]
  - wait: 5s
  - until: c1 is connected
  - until: c2 is connected
  - c1: create /k17 v
    expect: ok
  - c2: sync /
    expect: ok
  - c2: get /k17
    expect: v
