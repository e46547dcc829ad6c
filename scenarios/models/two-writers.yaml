# yaml-language-server: $schema=../scenario.schema.json
name: Two writers, in every order
about: >
  This is a model for zablab explore. Alice and Bob write to the same znode through different followers. Either write can come first, but all servers
  agree on the order.
mode: coarse
clients:
  - name: alice
    servers: s1
  - name: bob
    servers: s2
script:
  - until: all serving
  - until: alice is connected
  - until: bob is connected
  - alice: create /a alice
    expect: [ok, NODEEXISTS]
  - bob: create /a bob
    expect: [ok, NODEEXISTS]
explore:
  crashes: 0
