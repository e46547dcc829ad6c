name: A session expires while its client is connected to a deposed leader
about: >
  The old leader keeps answering Alice's pings until it steps down, but the new leader never hears of them.
check: [I-RULE, I-CAUSE]
timing: simple
ensemble: { tickTime: 200ms, syncLimit: 20 }
clients:
  - { name: alice, servers: s3, timeout: 1s, connectDelay: 20ms }
script:
  - until: all serving
  - open: alice
  - until: alice is connected
  - wait: 2s
  - partition: [[s3, alice], [s1, s2]]
  - restart: s1,s2
  - wait: 3s
