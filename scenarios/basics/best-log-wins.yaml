# yaml-language-server: $schema=../scenario.schema.json
name: The best log wins an election
about: >
  s3 has the highest ID, but it was down when Alice set /flag to green. We'll kill the leader, s2, and restart s3. Votes compare the logs before the IDs,
  so s1 wins, and Alice's write survives.
clients:
  - { name: alice, servers: s1 }
script:
  - kill: s3
  - until: s1, s2 serving
    within: 5s
  - start: s3
  - until: all serving
    within: 5s
  - until: alice is connected
  - alice: create /flag red
    expect: /flag
  - wait: 1s
  - kill: s3
  - alice: set /flag green
    expect: ok
  - wait: 1s
  - kill: s2
  - wait: 100ms
  - start: s3
  - until: s1, s3 serving
    within: 10s
  - until: alice is connected
    within: 10s
  - say: That's the end. s1 had the best log, so it leads, and s3 now has "green" too.
expect:
  - s1 is LEADING
  - /flag = green on s1, s3
begin: /flag = green on s1, s2 && alice is idle
