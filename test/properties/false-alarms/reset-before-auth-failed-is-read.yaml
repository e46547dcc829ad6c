name: A client's write fails before it reads that its credentials were rejected
check: [I-CAUSE]
seed: 51 # delays the client's thread that reads replies
timing: simple
mode: fine
network: { latency: 0.2ms }
clients: [alice]
script:
  - until: all serving
  - alice: create /a
  - wait: 1s
  - { alice: addauth unknown alice:secret, async: true }
  # The server closes the connection with this request unread, which resets it.
  - { alice: get /a, async: true }
  - wait: 0.5ms
  - { alice: get /a, async: true }
  - wait: 3s
