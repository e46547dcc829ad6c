# yaml-language-server: $schema=../scenario.schema.json
name: The best log wins an election
about: >
  s3 has the highest ID, but it was down when Alice set /flag to green. We'll kill the leader, s2, and restart s3. Votes compare the logs before the IDs,
  so s1 wins, and Alice's write survives.
timing: simple
clients:
  - { name: alice, servers: s1 }
script:
  - until: all serving
    within: 5s
  - kill: leader
    as: highest
    at: 0s
  - until: new leader
    within: 5s
  - start: highest
  - until: all serving
    within: 5s
  - until: alice is connected
  - alice: create /flag red
    expect: /flag
  - wait: 1s
  - kill: highest
  - alice: set /flag green
    expect: ok
  - wait: 1s
  - kill: leader
  - wait: 100ms
  - start: highest
  - until: highest serving
    within: 10s
  - until: alice is connected
    within: 10s
  - check: highest is FOLLOWING
  - say: That's the end. The best log beat the highest ID, so Alice's write survived.
expect:
  - s1 is LEADING
  - /flag = green on s1, s3
begin: /flag = green on leader && alice is idle
