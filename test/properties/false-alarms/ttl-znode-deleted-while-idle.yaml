name: An idle leader may be deleting a znode whose time to live has passed
check: I-WORK
seed: dense 780003495
timing: simple
mode: fine
ensemble: { tickTime: 200ms, extendedTypesEnabled: true, containerCheckInterval: 500ms }
clients:
  - c1
script:
  - wait: 2.055s
  - open: c1
    async: true
  - c1: create -s -t 360 /a0000000001 ""
    async: true
  - wait: 2s
