name: A client connects to a follower whose leader has just run out of zxids
check: [I-CAUSE]
seed: steady 884001784
timing: simple
mode: fine
ensemble:
  containerCheckInterval: 500ms
  containerMaxNeverUsedInterval: 343ms
  snapCount: 3
  readOnlyModeEnabled: true
  maxCounter: 14
network: { latency: 23us..46us }
clients:
  - { name: c1, connectDelay: 100ms }
  - { name: c2, connectDelay: 100ms }
  - { name: c3, timeout: 4s, connectDelay: 4ms }
  - { name: idle, connectDelay: 100ms }
script:
  - until: c1 is connected
  - { c1: create /a, async: true }
  - { c2: create /b, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c3: create /a, async: true }
  - { open: c3, async: true }
  - { c3: create /a, async: true }
  - { c3: create /a, async: true }
  - wait: 3s
  - { c1: create /a, async: true }
  - wait: 3s
  - { c1: create -c /c0 v41, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /b, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - { c1: create /a, async: true }
  - wait: 3s
  - { c1: create /a, async: true }
  - { c3: create /a, async: true }
  - { c2: create /a, async: true }
  - { c3: create /a, async: true }
  - { disconnect: c3, async: true }
  - wait: 1s
  - { disconnect: c3, async: true }
  - { c2: create /a, async: true }
  - { c1: create /a, async: true }
  - wait: 204ms
  - { c1: create /a, async: true }
  - { c3: setquota -B 1 /b, async: true }
  - { c3: create /a, async: true }
  - wait: 2ms
  - { c1: create /a, async: true }
  - { c2: setquota -N 2 /b, async: true }
  - wait: 4ms
  - { open: c3, async: true }
