name: Only a client that may read a znode gets its watch events
mutations: ZOOKEEPER-4799
check: I-REF
clients: [alice, bob]
script:
  - until: alice is connected
  - until: bob is connected
  - alice: addWatch -m PERSISTENT_RECURSIVE /
  - bob: create /secret x world:anyone:cdwa
  - wait: 100ms
expect:
  - violates: I-REF
