name: A client enters a barrier as the last one leaves
about: >-
  c3 lists the barrier, finds itself alone, and deletes its node. c2 enters between these two requests, so c3 cannot wait for it.
seed: 2
timing: simple
mode: coarse
clients:
  - { name: c1, timeout: 1200ms, connectDelay: 100ms }
  - { name: c2, connectDelay: 100ms }
  - { name: c3, connectDelay: 100ms }
script:
  - until: c3 is connected
  - c3: multi { create /lock; create /election; create /queue; create /barrier; create /guarded }
    async: true
  - c1: enter /barrier 2
    async: true
  - c3: enter /barrier 2
    async: true
  - kill: c1
  - wait: 5s
  - c2: enter /barrier 2
    async: true
  - c3: leave /barrier
    async: true
