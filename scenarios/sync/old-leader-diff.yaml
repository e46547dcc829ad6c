# yaml-language-server: $schema=../scenario.schema.json
name: Log repair with DIFF
about: >
  s3 led until it was cut off. The others elected s2, and Bob changed /flag twice. Now the offline server is back, and has to catch up on both writes.
clients:
  - { name: alice, servers: s3, timeout: 40s }
  - { name: bob, servers: s2, timeout: 40s }
script:
  - until: all serving
    within: 5s
  - until: alice is connected
  - until: bob is connected
  - alice: create /flag red
    expect: /flag
  - pick: leader
    as: old
  - move: { client: alice, to: old }
  - until: alice is connected to old
  - wait: 2s
  - partition: [[old, alice]]
  - until: new leader
    within: 30s
  - wait: 4s
  - bob: set /flag green
    expect: ok
  - bob: set /flag pink
    expect: ok
  - heal: all
  - until: old serving
    within: 60s
  - until: alice is connected
    within: 10s
  - alice: get /flag
    expect: pink
  - say: That's the end. The old leader was only behind, so a DIFF was enough.
expect:
  - /flag = pink on all
  - same tree on all
begin: old is FOLLOWING && old has acceptedEpoch 2
