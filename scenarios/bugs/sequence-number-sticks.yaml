# yaml-language-server: $schema=../scenario.schema.json
name: Sequence number sticks at its limit, so sequential creates fail
about: >
  A znode's sequence counter reaches 2147483647. It should wrap around to a negative number, but the data tree only ever raises it. The tree no
  longer matches the leader's digest, and the next sequential create gets the same name and fails with NODEEXISTS. The fix is to let the counter
  wrap around.
mutations: sequence-number-sticks
clients: [alice]
script:
  - until: all serving
  - alice: create /q
  - set-counter: { path: /q, sequence: 2147483647 }
  - alice: create -s /q/n-
  - alice: create -s /q/n-
expect:
  - violates: I-DIG
