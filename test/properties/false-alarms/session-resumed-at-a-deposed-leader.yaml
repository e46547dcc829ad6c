name: A deposed leader resumes a session that its successor has closed
timing: simple
ensemble: { syncLimit: 20 }
clients:
  - { name: alice, servers: s3, timeout: 4s }
script:
  - until: all serving
  - alice: create -e /lock
  - until: /lock exists on all
  - partition: [[s3, alice], [s1, s2]]
  - kill: [s1, s2]
  - start: [s1, s2]
  - until: s1, s2 serving
  - until: /lock missing on s2
    within: 30s
  - break: alice - s3
  - wait: 2s
  - check: alice is connected to s3
