name: A server serves a local session whose upgrade it hasn't applied yet
check: I-CAUSE
seed: 3
timing: simple
mode: coarse
ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  - { name: c1, connectDelay: 100ms }
script:
  - until: c1 is connected
  - c1: addWatch /b
    async: true
  - c1: create /a
    async: true
  - wait: 53ms
  - c1: multi { create2 -s -e /b/é v54; delete /é }
    async: true
  - move: { client: c1, to: s2 }
    async: true
  - wait: 40ms
  - c1: stat /é/é
    async: true
  - wait: 1s
