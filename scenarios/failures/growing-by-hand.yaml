# yaml-language-server: $schema=../scenario.schema.json
name: Growing from three servers to five by hand
about: >
  An operator adds two servers by editing zoo.cfg and starts the five in the wrong order. The first to start are s4 and s5, which are empty, and s1,
  which missed a write. They form a quorum without that write. When s2 and s3 join, they discard the write, so Alice loses a write that had succeeded.
  Adding one server at a time is safe, because every quorum of the old ensemble then overlaps every quorum of the new one.
clients:
  - name: alice
    servers: s2, s3
script:
  - until: all serving
  - until: alice is connected
  - alice: create /orders 1
    expect: /orders
  - say: The operator stops s1 to edit its zoo.cfg. The other two are still a quorum.
  - stop: s1
  - alice: set /orders 2
    expect: ok
  - say: The operator stops the other two and sets up the new servers.
  - stop: s2, s3
  - until: s2 is down
  - until: s3 is down
  - add: s4
  - add: s5
  - say: s1, s4, and s5 start first, with five members in zoo.cfg.
  - restart: { server: "s1, s4, s5", voters: all }
  - until: leader elected
    within: 20s
  - check: /orders = 1 on s1, s4, s5
  - say: s2 and s3 start last and follow a leader that never had the second write to /orders.
  - restart: { server: "s2, s3", voters: all }
  - until: all serving
    within: 20s
expect:
  - violates: I-LOSS
  - /orders = 1 on all
begin: /orders = 2 on leader && alice is idle
