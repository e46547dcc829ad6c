name: A check outside a multi waits for the client's first connection, and then ends it
check: [I-CAUSE]
seed: 2
timing: simple
mode: coarse
clients: [c2]
script:
  - until: all serving
  - { c2: create /a, async: true }
  - { c2: check /, async: true }
